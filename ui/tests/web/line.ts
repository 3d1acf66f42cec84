// A phone's line, with a round trip and a rate in each direction. Its sockets share the rate, as TCP does.
import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import type { Page } from "@playwright/test";
import type { KukuriNode, Nodes } from "./nodes";
import { freePort } from "./processes";

const PACKET_BYTES = 1400;

export type Quality = { roundTripMs: number; bytesPerSecond: number };

export const PERFECT: Quality = { roundTripMs: 0, bytesPerSecond: Infinity };

/** One direction. A null packet ends its socket. */
class Direction {
  /** What each socket has yet to send. The first one sends next. */
  private readonly queues = new Map<Socket, (Buffer | null)[]>();
  private freeAt = 0;
  private isSending = false;
  /** The packets on their way, which keep their order when the round trip changes. */
  private arrivals = Promise.resolve();

  constructor(private readonly line: Line) {}

  send(to: Socket, bytes: Buffer | null): void {
    const queue = this.queues.get(to) ?? [];
    const size = this.line.quality.bytesPerSecond === Infinity ? Infinity : PACKET_BYTES;
    if (bytes === null) queue.push(null);
    else for (let at = 0; at < bytes.length; at += size) queue.push(bytes.subarray(at, at + size));
    this.queues.set(to, queue);
    if (!this.isSending) void this.sendAll();
  }

  private async sendAll(): Promise<void> {
    this.isSending = true;
    this.freeAt = Date.now();
    for (const [to, queue] of this.queues) {
      const packet = queue.shift();
      this.queues.delete(to);
      if (packet === undefined || to.destroyed) continue;
      this.queues.set(to, queue);
      const { roundTripMs, bytesPerSecond } = this.line.quality;
      this.freeAt += (1000 * (packet?.length ?? 0)) / bytesPerSecond;
      await until(this.freeAt);
      const arrivesAt = Date.now() + roundTripMs / 2;
      this.arrivals = this.arrivals.then(async () => {
        await until(arrivesAt);
        if (packet === null) to.end();
        else to.write(packet);
      });
    }
    this.isSending = false;
  }
}

async function until(time: number): Promise<void> {
  if (time > Date.now()) await new Promise((done) => setTimeout(done, time - Date.now()));
}

export class Line {
  quality = PERFECT;
  private readonly up = new Direction(this);
  private readonly down = new Direction(this);
  private readonly sockets = new Set<Socket>();
  private readonly server = createServer({ noDelay: true }, (phone) => void this.join(phone));

  private constructor(
    readonly port: number,
    private readonly farPort: number,
  ) {}

  /** Opens a line to a port of the loopback. */
  static async to(farPort: number): Promise<Line> {
    const line = new Line(await freePort(), farPort);
    await once(line.server.listen(line.port, "127.0.0.1"), "listening");
    line.server.unref();
    return line;
  }

  /** Breaks all connections. */
  cut(): void {
    for (const socket of this.sockets) socket.destroy();
  }

  private async join(phone: Socket): Promise<void> {
    const watch = (socket: Socket) => {
      this.sockets.add(socket);
      // Its `close` follows.
      socket.on("error", () => undefined).on("close", () => this.sockets.delete(socket));
      return socket;
    };
    watch(phone);
    // The handshake of TCP.
    await until(Date.now() + this.quality.roundTripMs);
    if (phone.destroyed) return;
    const far = watch(connect({ port: this.farPort, host: "127.0.0.1", noDelay: true }));
    phone.on("data", (bytes: Buffer) => this.up.send(far, bytes));
    phone.on("close", () => this.up.send(far, null));
    far.on("data", (bytes: Buffer) => this.down.send(phone, bytes));
    far.on("close", () => this.down.send(phone, null));
  }
}

/** Signs a page in whose way leads over a line: to the node's port, or to the relay. */
export async function signInOverLine(page: Page, node: KukuriNode, nodes: Nodes): Promise<Line> {
  const relay = nodes.anywhere?.relay;
  const line = await Line.to(relay?.innerPort ?? node.port);
  if (relay !== undefined) relay.phonePort = line.port;
  await node.signIn(page, relay === undefined ? { origin: `http://127.0.0.1:${line.port}` } : {});
  return line;
}
