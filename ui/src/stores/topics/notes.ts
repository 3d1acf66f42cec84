// Notes to oneself: the talk whose other person is the user.
import { isNotes, setNotes } from "../../domain/names";
import { textOf } from "../../i18n/catalogues";
import * as ipc from "../../ipc";
import { attempt } from "../files/files";
import { openAdded } from "./joining";
import { useSettings } from "../app/settings";
import { useTopics } from "./topics";
import { useView } from "../app/view";

/** Lets the page tell the notes from other talks, and name them. */
export function knowNotes(own: string): void {
  setNotes(own, () => textOf(useSettings.getState().settings.language).messages.notes.title);
}

/** Opens the notes, and starts them if there are none. */
export async function openNotes(own: string): Promise<void> {
  await attempt(
    (t) => t.messages.notes.failed,
    async () => {
      const topic = await ipc.talk(own);
      useTopics.getState().refresh();
      openAdded(topic, topic.name);
    },
  );
}

// The node merges notes that two devices have started. The page follows them.
useTopics.subscribe(({ topics }, before) => {
  const isShown = ({ id }: { id: string }) => id === useView.getState().topic;
  if (topics.some(isShown) || !before.topics.filter(isNotes).some(isShown)) return;
  const merged = topics.find(isNotes);
  if (merged !== undefined) useView.setState({ topic: merged.id });
});
