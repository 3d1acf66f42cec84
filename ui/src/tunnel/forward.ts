// The page's requests, events and pictures, through the tunnel.
import { ask, CALL_MS, connect, type OpenAnswer, SILENCE_MS } from "./connection";
import { whole } from "./http";
import { inert, mediaType } from "./responses";
import { Slots } from "./slots";
import { Failed, isCut } from "./stored";

declare const registration: ServiceWorkerRegistration;

const PICTURE_MS = 60_000;
/** While pictures take longer than this, they come one at a time, so that a post finds no long queue. */
const QUICK_PICTURE_MS = 2000;
const PICTURES_AT_ONCE = 3;
/** If the browser believes that it is offline, the page hears so after this time. The dial goes on. */
const OFFLINE_MS = 3000;
const BODY_BYTES_MAX = 32 * 1024 * 1024;

const pictures = new Slots(1);

/** The only headers of the page that reach the node. */
const headersOf = ({ headers }: Request) => ({
  "Kukuri-Token": headers.get("Kukuri-Token"),
  "Last-Event-ID": headers.get("Last-Event-ID"),
});

export async function call(node: string, request: Request): Promise<Response> {
  const { pathname, search } = new URL(request.url);
  const encoding = "DecompressionStream" in self ? "gzip" : null;
  const headers = { ...headersOf(request), "Accept-Encoding": encoding };
  const body = new Uint8Array(await request.arrayBuffer());
  const question = { method: request.method, path: pathname + search, headers, body };
  const answer = await ask(node, question, CALL_MS);
  const json = await whole(answer, BODY_BYTES_MAX).finally(answer.close);
  return inert(answer.status, json, { "Content-Type": "application/json" });
}

export async function picture(node: string, path: string): Promise<Response> {
  // Without the node they all fail together, not one after the other.
  await (
    await connect(node)
  ).ready;
  return pictures.run(async () => {
    const begun = Date.now();
    const answer = await ask(node, { method: "GET", path, headers: {} }, PICTURE_MS);
    const bytes = await whole(answer, BODY_BYTES_MAX).finally(answer.close);
    pictures.count = Date.now() - begun < QUICK_PICTURE_MS ? PICTURES_AT_ONCE : 1;
    const type = mediaType(answer.headers.get("content-type"));
    return inert(answer.status, bytes, { "Content-Type": type });
  });
}

export async function events(node: string, request: Request): Promise<Response> {
  const question = { method: "GET", path: "/api/events", headers: headersOf(request) };
  const open = async (): Promise<OpenAnswer> => {
    const connection = await connect(node);
    const offline = new Promise<never>((_, reject) => {
      setTimeout(() => navigator.onLine || reject(new Failed("offline")), OFFLINE_MS);
    });
    await Promise.race([connection.ready, offline]);
    return connection.ask(question, SILENCE_MS);
  };
  const { isReady: wasOpen } = await connect(node);
  const answer = await open().catch((thrown: unknown) => {
    // An old connection may have been dead. A new stream would keep the next worker waiting.
    if (wasOpen && isCut(thrown) && registration.waiting === null) return open();
    throw thrown;
  });
  const body = new ReadableStream(
    {
      pull: async (queue) => {
        const part = await answer.body.next().catch((thrown: unknown) => {
          answer.close();
          throw thrown;
        });
        if (!part.done) return queue.enqueue(part.value);
        answer.close();
        queue.close();
      },
      cancel: answer.close,
    },
    { highWaterMark: 0 },
  );
  return inert(answer.status, body, { "Content-Type": "text/event-stream" });
}
