// The groups of the topic list: private topics, talks, invites that wait, and public topics. Pure.
import type { Standing, TalkView, TopicView } from "../ipc/bindings";

export type Group = "private" | "talks" | "invites" | "public";

export const GROUPS: readonly Group[] = ["private", "talks", "invites", "public"];

export type Grouped = Partial<Pick<TopicView, "visibility" | "standing" | "talk">>;

/** Those who belong to the topic, or did. */
const KNOWN: readonly (Standing | undefined)[] = [undefined, "in", "out", "left"];

/** Whether the user has accepted an invite to the private topic, and nobody has let this device in. */
export const isNotLetIn = (topic: Grouped): boolean =>
  topic.visibility === "private" && !KNOWN.includes(topic.standing);

export function groupOf(topic: Grouped): Group {
  if (topic.visibility !== "private") return "public";
  // Both people write in a talk before it lets the second one in.
  if (topic.talk !== undefined) return "talks";
  return isNotLetIn(topic) ? "invites" : "private";
}

/** Whether the list shows it with its last line, and orders it by that. */
export const isConversation = (topic: Grouped): boolean =>
  groupOf(topic) === "private" || groupOf(topic) === "talks";

/** Whether this device belonged to the private topic once: nobody is looked for there any more. */
export const isOver = ({ standing }: { standing?: Standing }): boolean =>
  standing === "out" || standing === "left";

/** Whether a talk takes no more messages. One whose other person has lost their devices may go on. */
export const hasEnded = (talk: TalkView | undefined): boolean =>
  talk?.is_over === true && talk.has_lost_device !== true;

/** Whether this device belongs to the private topic, as far as anybody knows. */
export const isMember = ({ visibility, standing }: TopicView): boolean =>
  visibility === "private" && (standing === undefined || standing === "in");

/** Whether the user may ask for an invite to it. Nobody is invited to a talk, or to a topic that was recreated. */
export const takesInvites = (topic: TopicView): boolean =>
  isMember(topic) && topic.talk === undefined && topic.replaced === undefined;

/** The digits that machines compare to find a mistyped shared secret; null in any other topic. */
export const secretDigits = ({ id, has_shared_secret }: TopicView): string | null =>
  has_shared_secret === true ? id.slice(0, 8) : null;
