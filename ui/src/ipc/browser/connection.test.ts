// The timing of requests and of the event stream, on a virtual clock.
import { ReadableStream } from "node:stream/web";
import { afterAll, beforeEach, expect, it, vi } from "vitest";
import { isUnreachable } from "./errors";
import { openEventStream } from "./events";
import { request } from "./http";
import { isLost, otherNode } from "./reach";
import { isLeading } from "./tabs";
import { session, setToken } from "./token";

type Stream = { after: string | undefined; at: number; signal: AbortSignal; write: Write };
type Write = (text: string) => Promise<unknown>;

let isUp = true;
let streams: Stream[] = [];
let requests: { id?: string }[] = [];
let confirmed: string[] = [];
/** The answers to the next requests. Without one, the connection fails. */
let answers: (Response | Promise<Response> | undefined)[] = [];

const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);

function openStream(headers: Record<string, string>, signal: AbortSignal): Response {
  const body = new ReadableStream<Uint8Array>({
    start: (out) => {
      signal.addEventListener("abort", () => out.error(signal.reason));
      const write: Write = (text) => {
        out.enqueue(new TextEncoder().encode(text));
        return pass(0);
      };
      streams.push({ after: headers["Last-Event-ID"], at: Date.now(), signal, write });
    },
  });
  if (!isUp) throw new TypeError("refused");
  return new Response(body as BodyInit);
}

vi.useFakeTimers();
vi.stubGlobal("fetch", async (path: string, { headers, signal, body }: RequestInit) => {
  if (path === "/api/events") return openStream(headers as never, signal as AbortSignal);
  const call = JSON.parse(body as string) as { id?: string; params: { last_id?: string } };
  if (call.params.last_id !== undefined) return Response.json(confirmed.push(call.params.last_id));
  requests.push(call);
  const aborted = new Promise((_, fail) => signal?.addEventListener("abort", fail));
  return Promise.race([answers.shift() ?? Promise.reject(new TypeError("cut")), aborted]);
});
afterAll(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const takeNotices = vi.fn();
const events = openEventStream(takeNotices);
const greet = (id: number) => streams.at(-1)?.write(`id: ${String(id)}\ndata: {"events":[]}\n\n`);

function setHidden(value: boolean): void {
  Object.defineProperty(document, "hidden", { value, configurable: true });
  document.dispatchEvent(new Event("visibilitychange"));
}

beforeEach(async () => {
  [isUp, streams, requests, confirmed, answers] = [true, [], [], [], []];
  setToken("token");
  await greet(1);
});

it("keeps a stream with comments, and replaces a silent one after its last message", async () => {
  await greet(2);
  for (let comments = 0; comments < 6; comments += 1) {
    await pass(10_000);
    await streams[0]?.write(":\n\n");
  }
  expect([streams.length, isLost()]).toEqual([1, false]);
  await pass(26_000);
  expect(confirmed, "once for each comment").toEqual(Array(6).fill("2"));
  expect([streams.at(-1)?.after, isLost()]).toEqual(["2", true]);
  await greet(3);
  expect(isLost()).toBe(false);
});

it("takes a slow answer for no loss, and keeps its stream", async () => {
  answers = [new Promise((done) => setTimeout(done, 20_000, Response.json({ result: [] })))];
  const topics = request("topic.list", {});
  await pass(19_000);
  expect([isLost(), streams.length]).toEqual([false, 1]);
  await pass(1000);
  expect([await topics, requests.length]).toEqual([[], 1]);
});

it("replaces a silent stream without a loss while other answers arrive", async () => {
  await pass(20_000);
  answers = [Response.json({ result: [] })];
  await request("topic.list", {});
  await pass(6000);
  expect([isLost(), streams.length]).toEqual([false, 2]);
});

it("gives a request up when nothing at all arrives", async () => {
  answers = [new Promise(() => undefined)];
  const failed = request("topic.list", {}).catch(isUnreachable);
  await pass(26_000);
  expect([await failed, isLost(), requests.length]).toEqual([true, true, 1]);
});

it("tries more and more slowly, and at once when it is asked to", async () => {
  isUp = false;
  events.reconnect();
  await pass(120_000);
  const pauses = streams.slice(2).map(({ at }, index) => at - (streams[index + 1]?.at ?? 0));
  expect(pauses[0]).toBeLessThanOrEqual(250);
  expect(Math.min(...pauses.slice(5))).toBeGreaterThanOrEqual(3999);
  expect(Math.max(...pauses)).toBeLessThanOrEqual(8000);
  isUp = true;
  events.reconnect();
  await greet(2);
  expect(isLost()).toBe(false);
});

it("has no stream while the tab is hidden and another one leads", async () => {
  setHidden(true);
  await pass(60_000);
  expect([streams.length, streams[0]?.signal.aborted, isLost()]).toEqual([1, true, false]);
  expect(confirmed).toEqual(["1"]);
  setHidden(false);
  expect(streams.map(({ after }) => after).slice(1)).toEqual(["1"]);
});

it("keeps the stream of the leading tab, and confirms nothing in the background", async () => {
  isLeading.setState(true);
  setHidden(true);
  await pass(10_000);
  expect(takeNotices).toHaveBeenCalledTimes(1);
  await greet(2);
  await streams[0]?.write('event: notice\ndata: {"events":[]}\n\n');
  expect(takeNotices).toHaveBeenCalledTimes(2);
  expect([streams.length, streams[0]?.signal.aborted, confirmed]).toEqual([1, false, ["1"]]);
  isLeading.setState(false);
  expect(streams[0]?.signal.aborted).toBe(true);
  setHidden(false);
});

it("stays online while it is visible without the focus", async () => {
  const hasFocus = vi.spyOn(document, "hasFocus").mockReturnValue(false);
  await pass(10_000);
  await greet(2);
  expect(confirmed).toEqual(["2"]);
  hasFocus.mockRestore();
});

it("repeats a write with its id, and gives each write another one", async () => {
  const done = () => Response.json({ result: true });
  answers = [undefined, new Response("Bad Gateway", { status: 502 }), done(), done(), done()];
  const muted = request("mute", { author: "a" });
  await pass(1000);
  expect(await muted).toBe(true);
  await request("mute", { author: "a" });
  await request("topic.list", {});
  const [first, ...others] = requests.map(({ id }) => id);
  expect(first).toMatch(/^[0-9a-f]{32}$/);
  expect(others).toEqual([first, first, expect.not.stringContaining(first ?? ""), undefined]);
});

it("asks for an update of a node that lacks the method, and stays connected", async () => {
  const refusal = (message: string) => Response.json({ error: { code: "request", message } });
  const found = () =>
    request("community.found", {
      topic: "id:1",
      people: [],
      about: null,
      announcement: null,
      inherits: false,
    });
  answers = [refusal("there is no method 'community.found'"), refusal("the parameters do not fit")];
  await expect(found()).rejects.toThrow("update kukuri on the computer");
  await expect(found()).rejects.toThrow("the parameters do not fit");
  expect(isLost()).toBe(false);
});

it("stays signed in when a proxy answers 401", async () => {
  answers = [new Response("Unauthorized", { status: 401 })];
  const failed = request("status", {}).catch(isUnreachable);
  await pass(1000);
  expect([await failed, session.getState().token]).toEqual([true, "token"]);
});

it("drops its session only at the word of its own node", async () => {
  const refusal = (session_ended?: boolean) =>
    Response.json({ error: { code: "refused" }, session_ended }, { status: 401 });
  // Another profile, of an earlier release and of this one.
  for (const word of [undefined, false]) {
    answers = [refusal(word)];
    const failed = request("status", {}).catch(isUnreachable);
    await pass(1000);
    const found = [await failed, session.getState().token, otherNode.getState()];
    expect(found).toEqual([true, "token", true]);
    await greet(2);
    expect(otherNode.getState()).toBe(false);
  }
  answers = [refusal(true)];
  await request("status", {}).catch(() => undefined);
  expect(session.getState().token).toBeNull();
});
