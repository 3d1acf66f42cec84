// The page's requests, events and pictures, through the tunnel.
import { ask, connect, type OpenAnswer, SILENCE_MS, within } from "./connection";
import { whole } from "./http";
import { inert, mediaType } from "./responses";
import { Slots } from "./slots";
import { isCut } from "./stored";

declare const registration: ServiceWorkerRegistration;

/** The page waits 180 s for its slowest requests. */
const CALL_MS = 185_000;
const PICTURE_MS = 60_000;
/** The node answers an event stream at once. */
const EVENTS_MS = 3000;
/** The page waits 8 s for an event stream, and should hear why there is none. */
const EVENTS_DIAL_MS = 7000;
const BODY_BYTES_MAX = 32 * 1024 * 1024;

const pictures = new Slots(3);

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
  // Without the node they all fail together, not three at a time.
  await (
    await connect(node)
  ).ready;
  return pictures.run(async () => {
    const answer = await ask(node, { method: "GET", path, headers: {} }, PICTURE_MS);
    const bytes = await whole(answer, BODY_BYTES_MAX).finally(answer.close);
    const type = mediaType(answer.headers.get("content-type"));
    return inert(answer.status, bytes, { "Content-Type": type });
  });
}

export async function events(node: string, request: Request): Promise<Response> {
  const question = { method: "GET", path: "/api/events", headers: headersOf(request) };
  const giveUpAt = Date.now() + EVENTS_DIAL_MS;
  const open = async (): Promise<OpenAnswer> => {
    const connection = await connect(node);
    await within(giveUpAt - Date.now(), connection.ready, () => connection.failure());
    const asked = connection.ask(question, SILENCE_MS);
    return within(EVENTS_MS, asked, () => connection.failure()).catch((thrown: unknown) => {
      asked.then(
        ({ close }) => close(),
        () => undefined,
      );
      connection.retire();
      throw thrown;
    });
  };
  const answer = await open().catch((thrown: unknown) => {
    // A new stream would keep the next worker waiting.
    if (isCut(thrown) && Date.now() < giveUpAt && registration.waiting === null) return open();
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
