// A Blossom server in memory, on the loopback. The adapter's own tests check the tokens.
import { createHash } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";

export class FileServer {
  /** The stored parts, by their hash. */
  readonly parts = new Map<string, Buffer>();
  connections = 0;
  /** If a test sets this, uploads are refused with this reason. */
  refusal: string | null = null;
  private readonly server = createServer((request, response) => {
    // A node that is stopped during an upload breaks it off.
    this.answer(request, response).catch(() => response.destroy());
  }).on("connection", () => (this.connections += 1));

  static async start(): Promise<FileServer> {
    const started = new FileServer();
    await once(started.server.listen(0, "127.0.0.1"), "listening");
    return started;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  stop(): void {
    this.server.close().closeAllConnections();
  }

  private async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const body = await buffer(request);
    const hash = request.url?.slice(1) ?? "";
    const part = this.parts.get(hash);
    if (request.method === "PUT" && this.refusal !== null) {
      response.writeHead(415, { "x-reason": this.refusal }).end();
    } else if (request.method === "PUT") {
      this.parts.set(createHash("sha256").update(body).digest("hex"), body);
      response.writeHead(201).end();
    } else if (part === undefined) {
      response.writeHead(404).end();
    } else if (request.method === "DELETE") {
      this.parts.delete(hash);
      response.writeHead(204).end();
    } else {
      response.writeHead(200, { "content-length": part.length }).end(part);
    }
  }
}
