// A static host with the site that KUKURI_SITE names, and the relays of a test.
import { createHash } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer, type ServerResponse } from "node:http";
import { extname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { freePort } from "./processes";
import { Relay } from "./relay";

const TYPES: Record<string, string> = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
  ".svg": "image/svg+xml",
};

type List = { interface: number; files: Record<string, string> };

const sha256 = (bytes: Buffer) => createHash("sha256").update(bytes).digest("hex");

export class Anywhere {
  private readonly relays: Relay[];

  private constructor(
    readonly host: Host,
    readonly relay: Relay,
  ) {
    this.relays = [relay];
  }

  static async start(): Promise<Anywhere> {
    const host = new Host(await freePort());
    await host.start();
    return new Anywhere(host, await Relay.start());
  }

  /** Starts a further relay, which no node knows yet. */
  async addRelay(): Promise<Relay> {
    const relay = await Relay.start();
    this.relays.push(relay);
    return relay;
  }

  /** The settings of a node that uses this host and relay, and nothing public. */
  settings(): Record<string, string> {
    return {
      "network.mode": "internet",
      "network.relays": this.relay.url,
      "discovery.dht.enabled": "false",
      "web.app_url": this.host.url,
    };
  }

  async stop(): Promise<void> {
    await Promise.all([this.host.stop(), ...this.relays.map((relay) => relay.remove())]);
  }
}

export class Host {
  /** The method and the address of each request. */
  readonly log: string[] = [];
  /** What it serves, by path. A test may change it. */
  readonly files = new Map<string, Buffer>();
  private send = (file: Buffer, response: ServerResponse): unknown => response.end(file);
  private readonly server = createServer(({ method, url = "" }, response) => {
    this.log.push(`${String(method)} ${url}`);
    const path = url.split("?")[0]?.slice(1) || "index.html";
    const file = this.files.get(path);
    if (file === undefined || method !== "GET") return void response.writeHead(404).end();
    response.setHeader("Content-Type", TYPES[extname(path)] ?? "application/octet-stream");
    this.send(file, response);
  });

  constructor(readonly port: number) {
    const folder = process.env["KUKURI_SITE"];
    if (!folder) throw new Error("Set KUKURI_SITE to a folder that `cargo xtask site` wrote.");
    const list = JSON.parse(readFileSync(join(folder, "site.json"), "utf8")) as List;
    for (const path of ["site.json", ...Object.keys(list.files)]) {
      this.files.set(path, readFileSync(join(folder, path)));
    }
  }

  get url(): string {
    return `http://localhost:${this.port}`;
  }

  /** From now on a request for this file gets no answer. */
  withhold(path: string): void {
    this.send = (file, response) => file === this.files.get(path) || response.end(file);
  }

  /** From now on it compresses, as real hosts do, and its answers share a line. */
  slowDown(line: { bytesPerSecond: number; roundTripMs: number }): void {
    const packed = new Map([...this.files.values()].map((file) => [file, gzipSync(file)]));
    let freeAt = 0;
    this.send = (file, response) => {
      const bytes = packed.get(file) ?? gzipSync(file);
      freeAt = Math.max(freeAt, Date.now()) + (1000 * bytes.length) / line.bytesPerSecond;
      response.setHeader("Content-Encoding", "gzip");
      setTimeout(() => response.end(bytes), freeAt - Date.now() + line.roundTripMs);
    };
  }

  /**
   * Uploads the worker of another build, and returns its version. It may be of another interface, and expect
   * other files than the host has.
   */
  publish(change: { interface?: number } = {}, expected: Record<string, Buffer> = {}): string {
    const worker = String(this.files.get("sw.js"));
    const first = /^const BUILD = (.*);\n/.exec(worker);
    const build = JSON.parse(first?.[1] ?? "") as List & { version: string; page: string };
    for (const [path, file] of Object.entries(expected)) build.files[`/${path}`] = sha256(file);
    const version = `${build.version}-next`;
    const page = build.page.replace(/<html( data-build="[^"]*")?/, `<html data-build="${version}"`);
    const next = JSON.stringify({ ...build, version, page, ...change });
    const script = Buffer.from(`const BUILD = ${next};\n${worker.slice(first?.[0].length)}`);
    const list = JSON.parse(String(this.files.get("site.json"))) as List;
    list.files["sw.js"] = sha256(script);
    this.files.set("sw.js", script);
    this.files.set("site.json", Buffer.from(JSON.stringify({ ...list, ...change })));
    return version;
  }

  async start(): Promise<void> {
    await once(this.server.listen(this.port, "127.0.0.1"), "listening");
  }

  async stop(): Promise<void> {
    const closed = new Promise((done) => this.server.close(done));
    this.server.closeAllConnections();
    await closed;
  }
}
