// Requests to the node over HTTP. One that writes carries an id, so that it can be repeated when its
// answer is lost.
import { CommandFailed } from "..";
import type { AppError, BrowserCommands, SignIn } from "../bindings";
import { newId } from "../id";
import type { Calls } from "../transport";
import { isUnreachable, lacksMethod, nodeTooOld, signedOut, tooLarge, unreachable } from "./errors";
import { isLost, noteAnswer, noteSilence, otherNode } from "./reach";
import { dropToken, session, sessionHeaders } from "./token";
import { fetchNode } from "./tunnel";

type Methods = Calls & BrowserCommands;
export type Method = keyof Methods;

/** After this time without an answer, the event stream checks whether the node is there. */
const DOUBT_MS = 2000;
const ANSWER_MS = 30_000;
/** For a request to a node that is lost already. */
const LOST_ANSWER_MS = 4000;
/** For the methods that encode pictures, check a large file or try servers. */
const SLOW_ANSWER_MS = 180_000;
const SLOW: readonly Method[] = ["post_files", "set_photo", "download", "mailbox.add"];
/** The node holds a wait for the sign-in for 25 s. */
const SIGN_IN_MS = 35_000;
/** The pauses before a request without an answer is repeated. */
const REPEAT_AFTER_MS = [100, 700];

/** The methods that change nothing if they come twice. All others get an id. */
const IDEMPOTENT =
  /^(?:read|posts|posts\.late|thread|receipts|search|inbox|status|session|peers|presence|explain|person|profile|muted|typing|active|mark_read|init_p2p|notifies|find_secret|check_cause|draft\.\w+|file\.look|mailbox\.(?:show|suggested)|topic\.(?:is_new|members|log|heard|unheard|key_requests|left|invites|preferences)|\w+\.(?:list|get))$/;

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

/** As `resultOf`, for a request with the session. It notes what the answer says about the node. */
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
    noteAnswer();
    return result;
  } catch (thrown) {
    if (isUnreachable(thrown)) noteSilence();
    else noteAnswer();
    throw thrown;
  }
}

/** The status and the body of an answer; 0 if none came. */
async function postJson(path: string, body: object, withinMs: number): Promise<[number, string]> {
  const text = JSON.stringify(body);
  try {
    const answer = await fetchNode(path, {
      method: "POST",
      headers: { "Content-Type": "application/json", ...sessionHeaders() },
      body: text,
      signal: AbortSignal.timeout(withinMs),
      // The request then outlives a page that is being closed. Browsers allow 64 KiB of these.
      keepalive: document.hidden && text.length < 1024,
    });
    return [answer.status, await answer.text()];
  } catch {
    return [0, ""];
  }
}

/** Sends a request once. */
export async function send<K extends Method>(
  method: K,
  params: Methods[K]["args"],
  id?: string,
): Promise<Methods[K]["result"]> {
  if (session.getState().token === null) throw signedOut();
  const withinMs = SLOW.includes(method) ? SLOW_ANSWER_MS : isLost() ? LOST_ANSWER_MS : ANSWER_MS;
  const doubt = setTimeout(noteSilence, DOUBT_MS, Date.now());
  const answer = await postJson("/api", { method, params, id }, withinMs);
  clearTimeout(doubt);
  return sessionResultOf(...answer) as Methods[K]["result"];
}

/** Sends a request, and repeats it if the connection fails just now. */
export async function request<K extends Method>(
  method: K,
  params: Methods[K]["args"],
): Promise<Methods[K]["result"]> {
  const id = IDEMPOTENT.test(method) ? undefined : newId();
  for (const pauseMs of isLost() ? [] : REPEAT_AFTER_MS) {
    try {
      return await send(method, params, id);
    } catch (thrown) {
      if (!isUnreachable(thrown)) throw thrown;
    }
    await new Promise((done) => setTimeout(done, pauseMs));
  }
  return send(method, params, id);
}

/** Tells the node that the page is there, and how far it has read. If this is lost, the node sends a push message. */
export const confirmEvents = (last_id: string): void =>
  void postJson("/api", { method: "confirm_events", params: { last_id } }, ANSWER_MS);

export const signIn = async (code: string, agent: string) =>
  resultOf(...(await postJson("/api/sign-in", { code, agent }, SIGN_IN_MS))) as SignIn;

export const awaitSignIn = async (claim: string) =>
  resultOf(...(await postJson("/api/sign-in/wait", { claim }, SIGN_IN_MS))) as SignIn;
