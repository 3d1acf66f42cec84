// The groups of the topic list: private topics, talks, invites that wait, and public topics. Pure.
import type { Standing, TopicView } from "../ipc/bindings";

export type Group = "private" | "talks" | "invites" | "public";

export const GROUPS: readonly Group[] = ["private", "talks", "invites", "public"];

export type Grouped = Partial<Pick<TopicView, "visibility" | "standing" | "talk">>;

/** Those who belong to the topic, or did. */
const KNOWN: readonly (Standing | undefined)[] = [undefined, "in", "out", "left"];

export function groupOf(topic: Grouped): Group {
  if (topic.visibility !== "private") return "public";
  if (!KNOWN.includes(topic.standing)) return "invites";
  return topic.talk === undefined ? "private" : "talks";
}

/** Whether the list shows it with its last line, and orders it by that. */
export const isConversation = (topic: Grouped): boolean =>
  groupOf(topic) === "private" || groupOf(topic) === "talks";

/** Whether this device belonged to the private topic once: nobody is looked for there any more. */
export const isOver = ({ standing }: { standing?: Standing }): boolean =>
  standing === "out" || standing === "left";

/** Whether this device belongs to the private topic, as far as anybody knows. */
export const isMember = ({ visibility, standing }: TopicView): boolean =>
  visibility === "private" && (standing === undefined || standing === "in");

/** Whether the user may ask for an invite to it. Nobody is invited to a talk, or to a topic that was recreated. */
export const takesInvites = (topic: TopicView): boolean =>
  isMember(topic) && topic.talk === undefined && topic.replaced === undefined;

/** The digits that machines compare to find a mistyped shared secret; null in any other topic. */
export const secretDigits = ({ id, has_shared_secret }: TopicView): string | null =>
  has_shared_secret === true ? id.slice(0, 8) : null;
