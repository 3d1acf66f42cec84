// The connection to the node. A dead socket can look open, so the worker dials anew when nothing at all
// arrives. Its patience grows with the round trip: a slow link is no dead one.
import init, { bind, type Endpoint, publicRelays, type Stream } from "tunnel-module";
import { fileOf } from "./build";
import { type Answer, exchange, type Question, whole } from "./http";
import { watchSockets } from "./sockets";
import { Failed, misfit, store, type StoredNode, withNode } from "./stored";

const DIAL_MS = 30_000;
/** Once a relay has answered, the node has this long, and three times what the relay took. */
const NODE_MS = 7000;
const DIAL_CHECK_MS = 250;
/** An open page hears from its node every 10 s. After a longer silence the phone has slept, or lost it. */
export const SILENCE_MS = 15_000;
/** The bounds of the round trip that the worker reckons with. */
const ROUND_TRIP_MS_MIN = 1000;
const ROUND_TRIP_MS_MAX = 4000;
/** When a request has heard nothing at all for so many round trips, a `hello` tests the connection. */
const DOUBT_ROUND_TRIPS = 1.5;
/** The connection is dead if nothing at all arrives within so many round trips after that `hello`. */
const PROBE_ROUND_TRIPS = 5;
/** The page waits 180 s for its slowest requests. No stream may be silent for longer. */
export const CALL_MS = 185_000;
const RELAYS_MAX = 16;
const HELLO_BYTES_MAX = 16 * 1024;

/** An answer whose stream is open until `close`. */
export type OpenAnswer = Answer & { close: () => void };

let loaded: Promise<unknown> | undefined;
let current: Connection | undefined;
const connections = new Set<Connection>();
/** The relays of a link. They are tried beside the stored ones until the node has named its own. */
let offered: string[] = [];

/** The connection to this node, which may still be dialling. */
export const connect = (id: string): Promise<Connection> =>
  withNode(id, (node) => {
    // It dials whatever `navigator.onLine` says, which is wrong behind some VPNs.
    if (current?.isSilent()) redial();
    return (current ??= new Connection(node));
  });

/** Sends a request. Its stream is closed once nothing at all has arrived for `patienceMs`. */
export async function ask(id: string, question: Question, patienceMs: number): Promise<OpenAnswer> {
  try {
    return await (await connect(id)).ask(question, patienceMs);
  } catch (thrown) {
    if (!(thrown instanceof NotSent)) throw thrown;
    return (await connect(id)).ask(question, patienceMs);
  }
}

/** Makes the next request dial anew. */
export function redial(): void {
  current?.retire();
}

export function offerRelays(relays: string[]): void {
  offered = orPublic(relays);
  redial();
}

/** Closes all connections, and fails their requests. */
export function hangUp(): void {
  offered = [];
  for (const connection of connections) connection.close();
}

/** The web addresses in a list from outside. */
export function relaysOf(list: unknown): string[] {
  const isRelay = (it: unknown) => typeof it === "string" && /^https?:\/\/\S{1,256}$/.test(it);
  return Array.isArray(list) ? list.filter(isRelay).slice(0, RELAYS_MAX) : [];
}

/** Stands for the public relays, which only the module knows. */
const PUBLIC = "public";
const orPublic = (relays: string[]) => (relays.length > 0 ? relays : [PUBLIC]);

/**
 * A relay's URL without a final dot in its name, which Safari may refuse, and without a path. A node ignores
 * the path, but the module would look for the relay in there.
 */
function plainUrl(relay: string): string[] {
  try {
    const url = new URL(relay);
    url.hostname = url.hostname.replace(/\.$/, "");
    url.pathname = "/";
    return [url.href];
  } catch {
    return [];
  }
}

/** The connection had ended, for example with the node's restart. */
class NotSent extends Error {}

class Connection {
  /** Ends once the node has said hello. */
  readonly ready: Promise<void>;
  isReady = false;
  private endpoint: Endpoint | undefined;
  private heardAt = Date.now();
  private roundTripMs = ROUND_TRIP_MS_MIN;
  private requests = 0;
  private isProbing = false;
  private readonly hasSocket = watchSockets();

  constructor(private readonly node: StoredNode) {
    connections.add(this);
    this.ready = this.dialInTime();
    this.ready.catch(() => this.close());
  }

  isSilent(): boolean {
    return this.isReady && Date.now() - this.heardAt >= SILENCE_MS;
  }

  /** Why there is no answer. */
  failure(): Failed {
    if (!navigator.onLine) return new Failed("offline");
    return new Failed(this.endpoint === undefined || this.hasRelay() ? "no_answer" : "no_relay");
  }

  async ask(question: Question, patienceMs: number): Promise<OpenAnswer> {
    let doubt: ReturnType<typeof setTimeout> | undefined;
    const watch = () => {
      const since = Date.now();
      const check = () => (this.heardAt > since ? watch() : void this.probe());
      doubt = setTimeout(check, DOUBT_ROUND_TRIPS * this.roundTripMs);
    };
    const answer = this.send(question, patienceMs, this.ready.then(watch));
    return answer.finally(() => clearTimeout(doubt));
  }

  /** Takes no further requests, and closes when the last one has ended. */
  retire(): void {
    if (current !== this) return;
    current = undefined;
    this.ready
      .then(async () => (this.requests === 0 ? this.close() : this.probe()))
      .catch(() => this.close());
  }

  close(): void {
    if (current === this) current = undefined;
    connections.delete(this);
    this.endpoint?.free();
    this.endpoint = undefined;
  }

  private hasRelay(): boolean {
    return this.hasSocket() || this.endpoint?.hasRelay() === true;
  }

  /** Closes the connection if it is dead, so that the page repeats its requests on a new one. */
  private async probe(): Promise<void> {
    if (this.isProbing) return;
    this.isProbing = true;
    await this.hello(PROBE_ROUND_TRIPS * this.roundTripMs).catch(() => this.close());
    this.isProbing = false;
  }

  private async dialInTime(): Promise<void> {
    const begun = Date.now();
    let patienceMs = DIAL_MS;
    let timer: ReturnType<typeof setInterval> | undefined;
    const late = new Promise<never>((_, reject) => {
      timer = setInterval(() => {
        const elapsedMs = Date.now() - begun;
        if (this.hasRelay()) patienceMs = Math.min(patienceMs, NODE_MS + 4 * elapsedMs);
        if (elapsedMs >= patienceMs) reject(this.failure());
      }, DIAL_CHECK_MS);
    });
    try {
      await Promise.race([this.dial(), late]);
      this.isReady = true;
    } catch (thrown) {
      throw thrown instanceof Failed ? thrown : this.failure();
    } finally {
      clearInterval(timer);
    }
  }

  private async dial(): Promise<void> {
    loaded ??= init({ module_or_path: fileOf("/tunnel.wasm").then((file) => file.arrayBuffer()) });
    await loaded.catch((thrown: unknown) => {
      loaded = undefined;
      throw thrown;
    });
    const { id } = this.node;
    const relays = [...orPublic(this.node.relays), ...offered]
      .flatMap((relay) => (relay === PUBLIC ? publicRelays() : relay))
      .flatMap(plainUrl);
    this.endpoint = await bind(id, relays);
    if (!connections.has(this)) this.close();

    const hello = await this.hello(DIAL_MS);
    const served = { interface: Number(hello["interface"]), oldest: Number(hello["oldest"]) };
    if (!Object.values(served).every(Number.isInteger)) throw this.failure();
    await this.keep({ served, relays: relaysOf(hello["relays"]) });
    if (current === this) offered = [];
    const why = misfit(served);
    if (why !== null) throw new Failed(why);
  }

  private async hello(patienceMs: number): Promise<Record<string, unknown>> {
    const answer = await this.send({ method: "GET", path: "/api/hello", headers: {} }, patienceMs);
    this.roundTripMs = Math.min(ROUND_TRIP_MS_MAX, Math.max(ROUND_TRIP_MS_MIN, answer.tookMs));
    const body = await whole(answer, HELLO_BYTES_MAX).finally(answer.close);
    return JSON.parse(await body.text()) as Record<string, unknown>;
  }

  /** An answer that was on its way at signing out leaves nothing behind. */
  private keep(change: Partial<StoredNode>): Promise<void> {
    return withNode(this.node.id, async (node) => {
      if (connections.has(this)) await store({ ...node, ...change });
    });
  }

  private async send(question: Question, patienceMs: number, after?: Promise<void>) {
    let stream: Stream | undefined;
    let watchdog: ReturnType<typeof setTimeout> | undefined;
    let isClosed = false;
    const close = () => {
      if (isClosed) return;
      isClosed = true;
      clearTimeout(watchdog);
      stream?.free();
      this.requests -= 1;
      if (this.requests === 0 && current !== this) this.close();
    };
    const watch = () => {
      clearTimeout(watchdog);
      const since = Date.now();
      // The stream may wait behind others.
      const check = () => {
        const endAt = Math.min(Math.max(since, this.heardAt) + patienceMs, since + CALL_MS);
        if (Date.now() >= endAt) close();
        else watchdog = setTimeout(check, endAt - Date.now());
      };
      check();
    };
    this.requests += 1;
    try {
      await after;
      const cookie = await withNode(this.node.id, (node) => node.cookie ?? null);
      const opened = (stream = await this.open());
      const sentAt = Date.now();
      watch();
      const read = async () => {
        const bytes = await opened.read();
        this.heardAt = Date.now();
        watch();
        return bytes;
      };
      const headers = { ...question.headers, Cookie: cookie };
      const write = (bytes: Uint8Array) => opened.write(bytes);
      const answer = await exchange({ read, write }, { ...question, headers });
      const given = /^[!-:<-~]{1,512}(?=;|$)/.exec(answer.headers.get("set-cookie") ?? "");
      if (given !== null) await this.keep({ cookie: given[0] });
      return { ...answer, close, tookMs: Date.now() - sentAt };
    } catch (thrown) {
      close();
      throw thrown;
    }
  }

  private async open(): Promise<Stream> {
    const stream = await this.endpoint?.open().catch(() => undefined);
    if (stream !== undefined) return stream;
    this.close();
    throw new NotSent();
  }
}
