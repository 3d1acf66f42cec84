// Opens topics that the user names or adds.
import { originalTitleOf, titleOf } from "../../domain/names";
import type { TopicView } from "../../ipc/bindings";
import { useTopics } from "./topics";
import { offerStartAtLogin } from "../app/login-offer";
import { useView, whenNoDialogIsOpen } from "../app/view";

/** A typed name as Rust writes it: without `#`, in small letters. */
export const normalized = (name: string): string =>
  name.trim().replace(/^#/, "").trim().replace(/\s+/gu, " ").normalize("NFC").toLowerCase();

/** The private topic whose title or nickname this is, unless a topic has this name. Joining it would join a public one. */
export function findByTitle(typed: string): TopicView | null {
  const name = normalized(typed);
  const { topics } = useTopics.getState();
  if (name === "" || topics.some((topic) => topic.name === name)) return null;
  const hasTitle = (topic: TopicView) =>
    [titleOf(topic), originalTitleOf(topic), topic.shared_title?.text].some(
      (title) => normalized(title ?? "") === name,
    );
  return topics.find((topic) => topic.visibility === "private" && hasTitle(topic)) ?? null;
}

/** Whether the name would join a new public topic, although the user may have meant one of their private ones. */
function mayBeMistyped(typed: string): boolean {
  const { topics } = useTopics.getState();
  const isJoined = topics.some((topic) => topic.name === normalized(typed));
  return !isJoined && topics.some((topic) => topic.visibility === "private");
}

/**
 * Opens the topic of this name, and joins it if necessary. The join dialog asks if it is only the title of a private
 * topic, if Rust refuses, or if it may be mistyped and the user has not just chosen to join a public topic.
 */
export async function openByName(name: string, isChosen = false): Promise<void> {
  const asks = isChosen ? findByTitle(name) !== null : mayBeMistyped(name);
  const joined = asks ? null : await useTopics.getState().join(name, false);
  const { openTopic, setOverlay } = useView.getState();
  if (joined !== null && !("code" in joined)) {
    openTopic(joined.id);
    return;
  }
  whenNoDialogIsOpen(() => {
    setOverlay({ kind: "join", as: "public", name, ...(joined === null ? {} : { error: joined }) });
  });
}

/** Opens a new private topic. If its name `wanted` was taken, asks the user for another. */
export function openAdded(topic: TopicView, wanted: string): void {
  const { openTopic, setOverlay } = useView.getState();
  openTopic(topic.id);
  if (topic.talk === undefined) offerStartAtLogin();
  const { topics } = useTopics.getState();
  const namesake = topics.find(
    ({ name, visibility }) => visibility === "private" && normalized(name) === normalized(wanted),
  );
  // The node also changes a name that nothing has, such as one that begins with "@".
  if (namesake === undefined || normalized(wanted) === normalized(topic.name)) return;
  // The name comes with the move, if this is the topic that replaces its namesake.
  if (namesake.replaced !== undefined || topic.replaces !== undefined) return;
  setOverlay({ kind: "rename", topic: topic.id, taken: wanted });
}
