// Real nodes for tests in a browser: the program `kukuri`, each with a temporary profile. A node
// listens on loopback only, and dials only the nodes that its test names.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { type BrowserContextOptions, type Page, test as base, expect } from "@playwright/test";
import type { Requests } from "../../src/ipc/bindings";
import { end, freePort, hasEnded, isListening } from "./processes";
import { Anywhere } from "./site";

export { end, expect, freePort, hasEnded, isListening };

const PROGRAM = process.env["KUKURI_PROGRAM"] ?? "";

/** A key file without keys that is cheap to open; the README there describes it. */
const CHEAP_KEYS = join(import.meta.dirname, "../../../tools/harness/cheap_keys");

/** A phone, for `test.use(PHONE)` or `browser.newContext(PHONE)`. */
export const PHONE = {
  viewport: { width: 390, height: 844 },
  deviceScaleFactor: 2,
  isMobile: true,
  hasTouch: true,
  userAgent:
    "Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Mobile Safari/537.36",
} satisfies BrowserContextOptions;

/** Options of `expect.poll` for conditions that are cheap to check. */
export const OFTEN = { intervals: [25] };

export interface NodeOptions {
  /** The person's name. Without a name and topics, the page shows the first start. */
  name?: string;
  /** Public topics to join. */
  topics?: string[];
  /** Running nodes to dial. `start` returns when it has met them in each shared topic. */
  peers?: KukuriNode[];
  /** Further configuration keys. */
  settings?: Record<string, string>;
}

/** A sign-in code, as `kukuri web add --json` prints it. */
export interface Offer {
  url: string;
  code: string;
  expires_at: string;
}

/** Playwright's `test` with the fixture `nodes`. The log of each node is attached to a failure. */
export const test = base.extend<{ nodes: Nodes; isAnywhere: boolean }>({
  // Whether pages reach their nodes through the tunnel.
  isAnywhere: [false, { option: true }],
  nodes: async ({ isAnywhere }, provide, info) => {
    const nodes = new Nodes(isAnywhere ? await Anywhere.start() : undefined);
    await provide(nodes);
    await nodes.remove();
    await nodes.anywhere?.stop();
    if (info.status !== info.expectedStatus) {
      for (const node of nodes.all) {
        const path = info.outputPath(`node-${node.port}.log`);
        writeFileSync(path, node.log);
        await info.attach(`node ${node.port}`, { path });
      }
    }
  },
});

/** The nodes of a test. */
export class Nodes {
  readonly all: KukuriNode[] = [];
  /** The program of the next nodes. */
  program = PROGRAM;
  /** Whether the next nodes make their key files themselves, at the cost that a user pays. */
  keepsFullCost = false;

  constructor(readonly anywhere?: Anywhere) {}

  /** Starts a node with a new profile. */
  async start({ name, topics = [], peers = [], settings }: NodeOptions = {}): Promise<KukuriNode> {
    const node = new KukuriNode(await freePort(), this.program, this.keepsFullCost);
    this.all.push(node);
    if (peers.length > 0) {
      const specs = await Promise.all(peers.map((peer) => peer.spec()));
      node.settings["network.peers"] = specs.join(",");
    }
    // The host has the page, and a node takes seconds to pack a folder.
    if (this.anywhere) delete node.settings["web.page"];
    Object.assign(node.settings, this.anywhere?.settings(), settings);
    await node.start();
    if (name !== undefined) await node.json("identity", "name", name);
    for (const topic of topics) await node.json("topic", "join", topic);
    for (const peer of peers) {
      const theirs = (await peer.request("status", {})).topics.map((topic) => topic.name);
      for (const topic of topics.filter((topic) => theirs.includes(topic))) {
        await node.meet(peer, topic);
      }
    }
    return node;
  }

  /** Starts the nodes of Mika and Ken, who are neighbours in the topic `lobby`. */
  async pair(settings: Record<string, string> = {}): Promise<[KukuriNode, KukuriNode]> {
    const mika = await this.start({ name: "Mika", topics: ["lobby"], settings });
    const ken = await this.start({ name: "Ken", topics: ["lobby"], peers: [mika], settings });
    // Either of them dials the other after a restart.
    mika.settings["network.peers"] = await ken.spec();
    return [mika, ken];
  }

  /** Kills the nodes and deletes their profiles. */
  async remove(): Promise<void> {
    for (const node of this.all) {
      await node.kill();
      rmSync(node.folder, { recursive: true, force: true });
    }
  }
}

/** Makes the folder of a profile, with a cheap key file that the program fills. */
function writeCheapKeys(home: string): void {
  mkdirSync(home, { mode: 0o700 });
  for (const [name, source] of Object.entries({ vault: "vault.bin", identity: "identity.json" })) {
    writeFileSync(join(home, name), readFileSync(join(CHEAP_KEYS, source)), { mode: 0o600 });
  }
}

/** A profile, and `kukuri up` on it. */
export class KukuriNode {
  /** The folder around the profile. A test may put its own files here. */
  readonly folder = mkdtempSync(join(tmpdir(), "kukuri-web-"));
  readonly home = join(this.folder, "home");
  /** Configuration keys. A change takes effect at the next start. */
  readonly settings: Record<string, string>;
  /** The output of all its runs. */
  log = "";
  /** From the next start on, the clock differs by this, as `faketime` takes it: `+365d`. */
  clockShift: string | null = null;
  private child: ChildProcess | null = null;

  /** `port` is both the TCP port for browsers and the UDP port for peers. */
  constructor(
    readonly port: number,
    private readonly program = PROGRAM,
    keepsFullCost = false,
  ) {
    const passphrase = join(this.folder, "passphrase");
    writeFileSync(passphrase, "correct horse\n", { mode: 0o600 });
    if (!keepsFullCost) writeCheapKeys(this.home);
    const page = process.env["KUKURI_PAGE"];
    this.settings = {
      "network.mode": "lan",
      "network.bind": `127.0.0.1:${port}`,
      "network.port_mapping": "false",
      "discovery.mdns.enabled": "false",
      // By default a new private topic would try public servers.
      "mailbox.suggested": "",
      "keyring.store": "file",
      "keyring.passphrase_file": passphrase,
      "web.listen": `127.0.0.1:${port}`,
      ...(page ? { "web.page": resolve(page) } : {}),
    };
  }

  /** The address of the page, in plain HTTP: its static host, or else its own port. */
  get url(): string {
    return this.settings["web.app_url"] ?? `http://127.0.0.1:${this.port}`;
  }

  /** The id of the node's process. */
  get pid(): number {
    if (this.child?.pid === undefined) throw new Error("the node does not run");
    return this.child.pid;
  }

  /** Starts the node, also after `stop` or `kill`, and waits until it answers. */
  async start(): Promise<void> {
    if (this.child) throw new Error("the node runs already");
    const child = this.spawn("--log", "info", "up");
    this.child = child;
    child.stdout?.on("data", (chunk: Buffer) => (this.log += chunk.toString()));
    child.stderr?.on("data", (chunk: Buffer) => (this.log += chunk.toString()));
    await once(child, "spawn");
    const answers = () => this.request("status", {}).then(Boolean, () => false);
    const isUp = async () =>
      (await answers()) && (!this.settings["web.listen"] || (await isListening(this.port)));
    await expect.poll(async () => hasEnded(child) || isUp(), OFTEN).toBe(true);
    if (hasEnded(child)) throw new Error(`kukuri up ended:\n${this.log}`);
  }

  /** Stops the node as Ctrl-C does. */
  async stop(): Promise<void> {
    const child = this.child;
    if (!child) throw new Error("the node does not run");
    await end(child, "SIGINT");
    this.child = null;
    expect(child.exitCode, "the exit code of kukuri up").toBe(0);
  }

  /** Kills the node, as a crash does. */
  async kill(): Promise<void> {
    if (this.child) await end(this.child, "SIGKILL");
    this.child = null;
  }

  /** Stops the node and starts it on the same ports. */
  async restart(): Promise<void> {
    await this.stop();
    await this.start();
  }

  /** Starts `kukuri` with these arguments on this profile. The caller ends it. */
  spawn(...args: string[]): ChildProcess {
    if (!this.program) throw new Error("Set KUKURI_PROGRAM to the path of the program kukuri.");
    const noBus = `unix:path=${join(this.folder, "no-bus")}`;
    const env: NodeJS.ProcessEnv = {
      PATH: process.env["PATH"],
      LLVM_PROFILE_FILE: process.env["LLVM_PROFILE_FILE"],
      HOME: this.folder,
      KUKURI_HOME: this.home,
      DBUS_SESSION_BUS_ADDRESS: noBus,
      DBUS_SYSTEM_BUS_ADDRESS: noBus,
      LANG: "C.UTF-8",
    };
    if (this.clockShift !== null) {
      env["LD_PRELOAD"] = "/usr/$LIB/faketime/libfaketime.so.1";
      env["FAKETIME"] = this.clockShift;
      // Only the time of day differs; timers go on as they do.
      env["FAKETIME_DONT_FAKE_MONOTONIC"] = "1";
    }
    for (const [key, value] of Object.entries(this.settings)) {
      env[`KUKURI_${key.toUpperCase().replaceAll(".", "__")}`] = value;
    }
    return spawn(resolve(this.program), args, { cwd: this.folder, env });
  }

  /** Runs a command to its end. */
  async run(...args: string[]): Promise<{ code: number | null; out: string; err: string }> {
    const child = this.spawn(...args);
    child.stdin?.end();
    const [out, err] = await Promise.all([
      child.stdout ? text(child.stdout) : "",
      child.stderr ? text(child.stderr) : "",
      once(child, "close"),
    ]);
    return { code: child.exitCode, out, err };
  }

  /** Runs a command with `--json`, and returns its document. Throws if the command fails. */
  async json<T = unknown>(...args: string[]): Promise<T> {
    const { code, out, err } = await this.run("--json", ...args);
    if (code !== 0) throw new Error(`kukuri ${args.join(" ")} ended with ${code}: ${err}`);
    return JSON.parse(out) as T;
  }

  /** Sends a request over the control socket, which is much faster than a command. */
  async request<M extends keyof Requests>(
    method: M,
    params: Partial<Requests[M]["args"]>,
  ): Promise<Requests[M]["result"]> {
    const socket = connect(join(this.home, "control.sock"));
    try {
      await once(socket, "connect");
      const send = (message: object) =>
        socket.write(`${JSON.stringify({ jsonrpc: "2.0", ...message })}\n`);
      send({ id: 1, method: "hello", params: { protocol: 1, program: "kukuri-ui tests" } });
      send({ id: 2, method, params });
      for await (const line of createInterface({ input: socket })) {
        const answer = JSON.parse(line) as {
          id?: number;
          result: Requests[M]["result"];
          error?: unknown;
        };
        if (answer.error) throw new Error(`${method} failed: ${JSON.stringify(answer.error)}`);
        if (answer.id === 2) return answer.result;
      }
      throw new Error(`the node closed the control socket during ${method}`);
    } finally {
      socket.destroy();
    }
  }

  /** This node as an item of `network.peers`. */
  async spec(): Promise<string> {
    return `${(await this.request("status", {})).peer_id}@127.0.0.1:${this.port}`;
  }

  /** Waits until the other node is a neighbour in a topic. */
  async meet(other: KukuriNode, topic: string): Promise<void> {
    const { peer_id } = await other.request("status", {});
    const neighbours = async () => (await this.request("peers", { topic })).map((peer) => peer.id);
    await expect.poll(neighbours, OFTEN).toContain(peer_id);
  }

  /** The address of a topic within the page, such as `/#/topic/3f3f`. */
  async pathOf(name: string): Promise<string> {
    const topic = (await this.request("status", {})).topics.find((it) => it.name === name);
    if (!topic) throw new Error(`the node has no topic ${name}`);
    return `/#/topic/${topic.id}`;
  }

  /** Makes a code that signs a browser in without the three words. */
  offer(name?: string): Promise<Offer> {
    return this.json<Offer>("web", "add", ...(name === undefined ? [] : [name]), "--yes");
  }

  /**
   * Opens a sign-in link, waits until the page has stored its token, and returns the token.
   * `origin` is for a page that reaches the node through a proxy.
   */
  async signIn(page: Page, options: { name?: string; origin?: string } = {}): Promise<string> {
    const link = new URL((await this.offer(options.name)).url);
    const confirm = async () => link.hash.includes("node=") && page.click("[data-own-computer]");
    const [response] = await Promise.all([
      page.waitForResponse((response) => new URL(response.url()).pathname === "/api/sign-in"),
      page.goto(`${options.origin ?? this.url}/${link.hash}`).then(confirm),
    ]);
    const answer = (await response.json()) as { result?: { token?: string } };
    const token = answer.result?.token;
    if (!token) throw new Error(`the sign-in failed: ${JSON.stringify(answer)}`);
    const stored = () => page.evaluate(() => Object.values(localStorage).join("\n"));
    await expect.poll(stored, OFTEN).toContain(token);
    return token;
  }
}
