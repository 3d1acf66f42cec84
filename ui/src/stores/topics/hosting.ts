// What a host does: welcomes and hides people and posts. Owns nothing.
import { isolated, nameOf } from "../../domain/names";
import type { Text } from "../../i18n/en";
import * as ipc from "../../ipc";
import type { AuthorView, TopicId } from "../../ipc/bindings";
import { refreshCommunity } from "./community";
import { attempt } from "../files/files";
import { useToasts } from "../app/toasts";

async function change(
  topic: TopicId,
  act: () => Promise<unknown>,
  done: ((t: Text) => string) | null,
  undo?: () => Promise<boolean>,
): Promise<boolean> {
  if (!(await attempt((t) => t.community.failed, act))) return false;
  refreshCommunity(topic, true);
  if (done === null) return true;
  const action = undo && { label: (t: Text) => t.undo, run: () => void undo() };
  useToasts.getState().show({ kind: "done", key: "label", text: done, action: action ?? null });
  return true;
}

export const welcome = (topic: TopicId, person: AuthorView) =>
  change(
    topic,
    () => ipc.label(topic, [person.pubkey], "welcome"),
    (t) => t.community.welcomed(isolated(nameOf(person))),
  );

/** Only the hiding of a member can be undone: no label makes a newcomer of somebody again. */
export const hide = (topic: TopicId, person: AuthorView, isMember: boolean) =>
  change(
    topic,
    () => ipc.label(topic, [person.pubkey], "hide"),
    (t) => t.community.hid(isolated(nameOf(person))),
    isMember ? () => welcome(topic, person) : undefined,
  );

export const makeModerator = (topic: TopicId, person: AuthorView) =>
  change(
    topic,
    () => ipc.label(topic, [person.pubkey], "moderator"),
    (t) => t.community.moderator.made(isolated(nameOf(person))),
  );

export const showPostAgain = (topic: TopicId, id: string) =>
  change(topic, () => ipc.hidePost(topic, id, false), null);

export const hidePost = (topic: TopicId, id: string) =>
  change(
    topic,
    () => ipc.hidePost(topic, id, true),
    (t) => t.community.hidPost,
    () => showPostAgain(topic, id),
  );
