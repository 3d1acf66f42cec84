// What a reader does that concerns several stores: mute, close a topic. Owns nothing.
import { isolated, nameOf } from "../../domain/names";
import { newestOf } from "../../domain/unread";
import { PAGE } from "../../domain/window";
import * as ipc from "../../ipc";
import type { AuthorView } from "../../ipc/bindings";
import { ownAuthor, useApp } from "../app/app";
import { isPhone } from "../app/device";
import { attempt, forgetFilesOf } from "../files/files";
import { useRoster } from "../private/roster";
import { useTimeline } from "./timeline";
import { useToasts } from "../app/toasts";
import { useTopics } from "../topics/topics";
import { removeUnreadMark } from "../topics/unread-marks";
import { useView } from "../app/view";
import { readAllAgain } from "../app/news";

/** Marks every post of a topic as read, also the late ones. */
export const markTopicRead = (topic: string) =>
  attempt(
    (t) => t.reading.notMarked,
    async () => {
      const query = { topic, limit: PAGE, before: null, author: null, roots: false };
      const newest = newestOf((await ipc.readPosts(query)).posts.toReversed(), Date.now());
      if (newest !== undefined) await ipc.markAllRead(topic, newest.event.id);
      await removeUnreadMark(topic);
      useTopics.getState().refresh();
    },
  );

/** Replaces the user's posts that are dated ahead with copies dated now. */
export const resend = (topic: string) =>
  attempt(
    (t) => t.reading.notResent,
    async () => {
      await ipc.resend(topic);
      useTopics.getState().refresh();
    },
  );

/** Mutes a person or shows them again; whether that worked. */
export const setMuted = (author: AuthorView, isMuted: boolean) =>
  attempt(
    (t) => t.notMuted,
    async () => {
      await (isMuted ? ipc.mute(author.pubkey) : ipc.unmute(author.pubkey));
      await readAllAgain();
    },
  );

export async function muteAuthor(author: AuthorView): Promise<void> {
  if (await setMuted(author, true)) {
    const name = isolated(nameOf(author));
    useToasts.getState().show({
      kind: "done",
      text: (t) => t.mutedToast(name),
      action: {
        label: (t) => t.undo,
        run: () => void setMuted(author, false),
      },
      offer: { label: (t) => t.files.forgetTheirs, run: () => void forgetFilesOf(author) },
    });
  }
}

/** Opens the card of a person; one's own profile is in the settings. */
export function showPerson(author: AuthorView): void {
  const { openSettings, setOverlay } = useView.getState();
  if (ownAuthor(useApp.getState().state)?.pubkey === author.pubkey) openSettings("you");
  else setOverlay({ kind: "person", author });
}

/** Drops what the window holds of a topic that was left or erased. The first topic replaces it. */
export function closeTopic(id: string): void {
  useTimeline.getState().forget(id);
  useRoster.getState().forget(id);
  const { topic, screen, openTopic } = useView.getState();
  if (topic !== id) return;
  // A phone returns to its list.
  const first = isPhone() ? null : (useTopics.getState().topics[0]?.id ?? null);
  if (screen === "topic") openTopic(first);
  else useView.setState({ topic: first });
}
