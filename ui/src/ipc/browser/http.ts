// Requests to the node over HTTP. One that writes carries an id, so that it can be repeated when its
// answer is lost.
import { CommandFailed } from "..";
import type { AppError, BrowserCommands, SignIn } from "../bindings";
import { newId } from "../id";
import type { Calls, IdRef } from "../transport";
import {
  cancelled,
  isUnreachable,
  lacksMethod,
  nodeTooOld,
  signedOut,
  tooLarge,
  unreachable,
} from "./errors";
import { isTunnel } from "./node";
import { isLost, recordAnswer, recordArrival, recordSilence, otherNode } from "./reach";
import { dropToken, session, sessionHeaders } from "./token";
import { fetchNode } from "./tunnel";

type Methods = Calls & BrowserCommands;
export type Method = keyof Methods;
type Params<K extends Method> = Methods[K]["args"] & { topic?: IdRef };

/** For the methods that encode pictures, check a large file or try servers. */
const SLOW_ANSWER_MS = 180_000;
const SLOW: readonly Method[] = [
  "post_files",
  "set_photo",
  "download",
  "mailbox.add",
  "mailbox.replace",
];
/** For all others. The tunnel's worker finds a dead connection itself. */
const ANSWER_MS = isTunnel ? SLOW_ANSWER_MS : 30_000;
/** The same while the node is lost. */
const LOST_ANSWER_MS = 4000;
const CHECK_MS = 500;
/** The node holds a wait for the sign-in for 25 s. */
const SIGN_IN_MS = 45_000;
/** The pauses before a request without an answer is repeated. */
const REPEAT_AFTER_MS = [100, 700];

/** The methods that change nothing if they come twice. All others get an id. */
const IDEMPOTENT =
  /^(?:read|posts|posts\.late|thread|receipts|search|inbox|status|session|peers|presence|explain|person|profile|muted|typing|active|mark_read|init_p2p|notifies|find_secret|check_cause|draft\.\w+|file\.look|mailbox\.(?:show|suggested)|topic\.(?:is_new|members|log|heard|unheard|unconfirmed|key_requests|left|invites|preferences)|\w+\.(?:list|get))$/;

/** The user waits for these and for writes. A browser has six connections, and gives them out by priority. */
const AWAITED: readonly Method[] = ["init_p2p", "read", "thread", "search", "find_secret"];

function parsed(text: string): { result?: unknown; error?: AppError; session_ended?: boolean } {
  try {
    const body: unknown = JSON.parse(text);
    return typeof body === "object" && body !== null ? body : {};
  } catch {
    // The page of a proxy, or half an answer.
    return {};
  }
}

/** The result in an answer of the node. Throws its error. */
export function resultOf(status: number, text: string): unknown {
  const { result, error } = parsed(text);
  if (result !== undefined) return result;
  if (error !== undefined && lacksMethod(error)) throw nodeTooOld();
  if (error !== undefined && error.code !== "closed") throw new CommandFailed(error);
  throw status === 413 ? tooLarge() : unreachable();
}

/** As `resultOf`, for a request with the session. It records that the node has answered. */
export function sessionResultOf(status: number, text: string): unknown {
  // A proxy or another profile may answer 401 too, which is no reason to drop the posts that wait.
  const refusal = status === 401 ? parsed(text) : {};
  if (refusal.session_ended === true) {
    dropToken();
    throw signedOut();
  }
  if (refusal.error !== undefined) otherNode.setState(true);
  try {
    // A node that is too busy has carried nothing out, and takes the request later.
    if (status === 429 || status === 401) throw unreachable();
    const result = resultOf(status, text);
    recordAnswer();
    return result;
  } catch (thrown) {
    if (!isUnreachable(thrown)) recordAnswer();
    throw thrown;
  }
}

type Answer = [status: number, text: string];
type Question = Omit<RequestInit, "headers"> & { headers?: Record<string, string> };

/** Asks once, and waits `patienceMs()` for the answer's head and then for its body. Status 0 is no answer. */
async function exchange(
  path: string,
  question: Question,
  patienceMs: () => number,
): Promise<Answer> {
  const stop = new AbortController();
  const abort = () => stop.abort();
  let heardAt = performance.now();
  const check = () => performance.now() - heardAt >= patienceMs() && abort();
  const watchdog = setInterval(check, CHECK_MS);
  question.signal?.addEventListener("abort", abort);
  try {
    question.signal?.throwIfAborted();
    const headers = { ...question.headers, ...sessionHeaders() };
    const answer = await fetchNode(path, { ...question, headers, signal: stop.signal });
    heardAt = performance.now();
    if (answer.ok) recordArrival();
    return [answer.status, await answer.text()];
  } catch {
    return [0, ""];
  } finally {
    clearInterval(watchdog);
    question.signal?.removeEventListener("abort", abort);
  }
}

function asJson(body: object): Question {
  const text = JSON.stringify(body);
  return {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: text,
    // The request then outlives a page that is being closed. Browsers allow 64 KiB of these.
    keepalive: document.hidden && text.length < 1024,
  };
}

const postJson = (path: string, body: object, patienceMs: number) =>
  exchange(path, asJson(body), () => patienceMs);

/** Sends a request with the session, and repeats it if no answer comes. After the last try the node is lost. */
export async function askNode(path: string, question: Question, patienceMs = ANSWER_MS) {
  const patience = () => (isLost() ? LOST_ANSWER_MS : patienceMs);
  for (let tries = 0; ; tries += 1) {
    if (session.getState().token === null) throw signedOut();
    const answer = await exchange(path, question, patience);
    if (question.signal?.aborted === true) throw cancelled();
    try {
      return sessionResultOf(...answer);
    } catch (thrown) {
      if (!isUnreachable(thrown)) throw thrown;
      if (isLost() || tries === REPEAT_AFTER_MS.length) {
        recordSilence();
        throw thrown;
      }
    }
    await new Promise((done) => setTimeout(done, REPEAT_AFTER_MS[tries]));
  }
}

/** Calls a method. A caller that will repeat the call later gives its `id`. */
export function request<K extends Method>(
  method: K,
  params: Params<K>,
  id = IDEMPOTENT.test(method) ? undefined : newId(),
): Promise<Methods[K]["result"]> {
  const patienceMs = SLOW.includes(method) ? SLOW_ANSWER_MS : ANSWER_MS;
  const priority = id !== undefined || AWAITED.includes(method) ? "high" : "low";
  const question: Question = { ...asJson({ method, params, id }), priority };
  return askNode("/api", question, patienceMs) as Promise<Methods[K]["result"]>;
}

/** Tells the node that the page is there, and how far it has read. If this is lost, the node sends a push message. */
export const confirmEvents = (last_id: string): Promise<unknown> =>
  postJson("/api", { method: "confirm_events", params: { last_id } }, ANSWER_MS);

export const signIn = async (code: string, agent: string) =>
  resultOf(...(await postJson("/api/sign-in", { code, agent }, SIGN_IN_MS))) as SignIn;

export const awaitSignIn = async (claim: string) =>
  resultOf(...(await postJson("/api/sign-in/wait", { claim }, SIGN_IN_MS))) as SignIn;
