// Who invited to the topics that still wait for a member: the node remembers only whom to ask.
import { isolated, nameOf } from "../../domain/names";
import type { AuthorView } from "../../ipc/bindings";
import { keep, kept } from "../app/storage";

type Names = Record<string, string>;

const isNames = (value: unknown): value is Names =>
  typeof value === "object" &&
  value !== null &&
  Object.values(value).every((name) => typeof name === "string");

/** Nobody who has no name here: a key says nothing in a list. */
export function rememberInviter(topicId: string, inviter: AuthorView): void {
  if (inviter.name === null) return;
  keep("inviters", { ...kept<Names>("inviters", isNames, {}), [topicId]: nameOf(inviter) });
}

export function inviterOf(topicId: string): string | null {
  const name = kept<Names>("inviters", isNames, {})[topicId];
  return name === undefined ? null : isolated(name);
}
