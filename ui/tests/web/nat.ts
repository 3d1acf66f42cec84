// A small internet for one test: the test's own network namespace, with TLS in front of its servers, and machines
// behind routers with NAT. `npm run web:nat` makes that namespace, which has no way out.
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { createHash, X509Certificate } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { networkInterfaces, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createServer, type Server } from "node:tls";
import { freePort } from "./processes";

/** The servers' address. A node sends no push message to a range for documentation, so this is a retired one. */
const SERVERS = "192.88.99.1";

/** The group of the links to the routers, by which they are removed together. */
const LINES = 1;

export type Machine = {
  /** The path of a script that runs a program on this machine. */
  program: (path: string) => string;
  /** Drops all its packets without a word, or passes them again. */
  setCut: (isCut: boolean) => void;
  /** Gives its router another address, as a change of network does. */
  move: () => void;
};

export class Internet {
  private readonly folder = mkdtempSync(join(tmpdir(), "kukuri-nat-"));
  /** The authority that signed the servers' certificate. */
  readonly authority = join(this.folder, "ca.pem");
  /** The addresses from which the servers were reached. */
  readonly clients = new Set<string | undefined>();
  private readonly holders: ChildProcess[] = [];
  private readonly servers: Server[] = [];

  constructor() {
    if (Object.keys(networkInterfaces()).length > 0) throw new Error("Run `npm run web:nat`.");
    const key = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2";
    this.run(`ip link set lo up
      ip address add ${SERVERS}/32 dev lo
      openssl req -x509 ${key} -keyout ca.key -out ca.pem -subj /CN=authority
      openssl req -x509 ${key} -keyout key.pem -out cert.pem -subj /CN=servers -CA ca.pem -CAkey ca.key \\
        -addext subjectAltName=IP:${SERVERS} -addext basicConstraints=CA:FALSE`);
  }

  /** The argument with which Chromium trusts the servers' certificate. */
  get trust(): string {
    const { publicKey } = new X509Certificate(readFileSync(join(this.folder, "cert.pem")));
    const hash = createHash("sha256").update(publicKey.export({ type: "spki", format: "der" }));
    return `--ignore-certificate-errors-spki-list=${hash.digest("base64")}`;
  }

  /** Puts a server of the loopback on the internet. Returns its origin. */
  async publish(inner: number): Promise<string> {
    const [key, cert] = ["key.pem", "cert.pem"].map((it) => readFileSync(join(this.folder, it)));
    const server = createServer({ key, cert, noDelay: true }, (client) => {
      this.clients.add(client.remoteAddress);
      const own = connect({ port: inner, host: "127.0.0.1", noDelay: true });
      client.pipe(own).pipe(client);
      client.on("error", () => own.destroy());
      own.on("error", () => client.destroy());
    });
    const port = await freePort();
    await once(server.listen(port, SERVERS), "listening");
    this.servers.push(server);
    return `https://${SERVERS}:${port}`;
  }

  /** Adds a machine behind a router of its own, whose address is in `203.0.113.{16 n}/28`. */
  async addMachine(n: number): Promise<Machine> {
    const [router, machine] = [await this.addNamespace(), await this.addNamespace()];
    const wan = (host: number) => `203.0.113.${16 * n + host}`;
    this.run(`ip link add line${n} group ${LINES} type veth peer name wan netns ${router}
      ip address add ${wan(1)}/28 dev line${n}
      ip link set line${n} up`);
    const dial = (host: number) => `ip address flush dev wan
      ip address add ${wan(host)}/28 dev wan
      ip link set wan up
      ip route add default via ${wan(1)}`;
    this.run(
      `ip link add lan type veth peer name eth0 netns ${machine}
      ip address add 192.168.1.1/24 dev lan
      ip link set lan up
      ${dial(2)}
      echo 1 > /proc/sys/net/ipv4/ip_forward
      iptables -t nat -A POSTROUTING -o wan -j MASQUERADE`,
      router,
    );
    // Chromium drops its requests when the network changes. So the link must be up before it starts, and must get no
    // IPv6 address, which would become valid a second later.
    this.run(
      `ip link set lo up
      ip link set eth0 addrgenmode none
      ip address add 192.168.1.2/24 dev eth0
      ip link set eth0 up
      ip route add default via 192.168.1.1
      timeout 10 sh -c 'until ip link show eth0 | grep -q "state UP"; do sleep 0.05; done'`,
      machine,
    );
    return {
      program: (path) => {
        const script = join(this.folder, `machine${n}`);
        const text = `#!/bin/sh\nexec nsenter -t ${machine} -n '${resolve(path)}' "$@"\n`;
        writeFileSync(script, text, { mode: 0o700 });
        return script;
      },
      setCut: (isCut) => this.run(`iptables -P FORWARD ${isCut ? "DROP" : "ACCEPT"}`, router),
      move: () => this.run(dial(3), router),
    };
  }

  /** Leaves the namespace empty, so that a failed test can be repeated in it. */
  remove(): void {
    this.run(`ip link delete group ${LINES}
      ip address flush dev lo
      ip link set lo down`);
    for (const server of this.servers) server.close();
    for (const holder of this.holders) holder.kill();
    rmSync(this.folder, { recursive: true });
  }

  /** Returns the id of a process that holds a new namespace. */
  private async addNamespace(): Promise<number> {
    const holder = spawn("unshare", ["--net", "sh", "-c", "echo; exec cat"]);
    this.holders.push(holder);
    await once(holder.stdout, "data");
    return Number(holder.pid);
  }

  private run(script: string, within = process.pid): void {
    const args = ["-t", String(within), "-n", "sh", "-ec", script];
    execFileSync("nsenter", args, { cwd: this.folder, stdio: "pipe" });
  }
}
