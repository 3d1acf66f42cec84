// An `iroh-relay` on the loopback, behind a line that a test can slow down, cut or silence.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { connect, createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "@playwright/test";
import { end, freePort, isListening } from "./processes";

type Line = { client: Socket; isPhone: boolean; isSilent: boolean };

export class Relay {
  /** The round trip between phone and node. */
  roundTripMs = 0;
  /** What the relay takes from each client, from its next start on. */
  bytesPerSecond: number | null = null;
  /** If a test sets this, it gets what the relay passes on. */
  traffic: Buffer[] | null = null;
  /** If a test sets this, new connections of browsers go to this port, which leads to `innerPort`. */
  phonePort: number | null = null;
  private readonly folder = mkdtempSync(join(tmpdir(), "kukuri-relay-"));
  private readonly lines = new Set<Line>();
  private readonly server = createServer({ noDelay: true }, (client) => {
    client.on("error", () => undefined);
    client.once("data", (head: Buffer) => {
      this.join(client.pause(), String(head));
      client.unshift(head);
      client.resume();
    });
  });
  private child: ChildProcess | null = null;

  private constructor(
    readonly port: number,
    readonly innerPort: number,
  ) {}

  static async start(): Promise<Relay> {
    const relay = new Relay(await freePort(), await freePort());
    await once(relay.server.listen(relay.port, "127.0.0.1"), "listening");
    await relay.start();
    return relay;
  }

  get url(): string {
    return `http://127.0.0.1:${this.port}`;
  }

  /** How many sockets phones have open. */
  get phones(): number {
    return [...this.lines].filter((line) => line.isPhone).length;
  }

  /** Starts it, also after `kill`. */
  async start(): Promise<void> {
    const config = join(this.folder, "relay.toml");
    const rate = this.bytesPerSecond;
    const limit = rate === null ? "" : `[limits.client.rx]\nbytes_per_second = ${rate}\n`;
    const bind = `http_bind_addr = "127.0.0.1:${this.innerPort}"`;
    writeFileSync(config, `${bind}\nenable_metrics = false\n${limit}`);
    this.child = spawn("iroh-relay", ["--config-path", config], { stdio: "ignore" });
    await once(this.child, "spawn");
    await expect.poll(() => isListening(this.innerPort), { intervals: [25] }).toBe(true);
  }

  async kill(): Promise<void> {
    if (this.child) await end(this.child, "SIGKILL");
  }

  /** Closes the phones' sockets. */
  cut(): void {
    for (const line of this.lines) if (line.isPhone) line.client.destroy();
  }

  /** Drops all that passes the phones' sockets and leaves them open, as a change of network does. */
  silence(): void {
    for (const line of this.lines) line.isSilent ||= line.isPhone;
  }

  async remove(): Promise<void> {
    this.server.close();
    for (const { client } of this.lines) client.destroy();
    await this.kill();
    rmSync(this.folder, { recursive: true });
  }

  private join(client: Socket, head: string): void {
    const isBrowser = /^origin:/im.test(head);
    const port = (isBrowser ? this.phonePort : null) ?? this.innerPort;
    const relay = connect({ port, host: "127.0.0.1", noDelay: true });
    const isPhone = isBrowser && /^upgrade: websocket/im.test(head);
    const line = { client, isPhone, isSilent: false };
    this.lines.add(line);
    client.on("close", () => this.lines.delete(line));
    relay.on("data", (bytes: Buffer) => this.traffic?.push(bytes));
    for (const [from, to] of [
      [client, relay],
      [relay, client],
    ] as const) {
      // A round trip passes a line four times.
      const later = (act: () => void) =>
        this.roundTripMs === 0 ? act() : void setTimeout(act, this.roundTripMs / 4);
      from.on("data", (bytes: Buffer) => line.isSilent || later(() => to.write(bytes)));
      from.on("close", () => (line.isSilent && to === client) || later(() => to.end()));
      // Its `close` follows.
      from.on("error", () => undefined);
    }
  }
}
