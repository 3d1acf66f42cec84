// Opens topics that the user names or adds.
import { isolated } from "../domain/names";
import type { TopicView } from "../ipc/bindings";
import { useToasts } from "./toasts";
import { useTopics } from "./topics";
import { useView, whenNoDialogIsOpen } from "./view";

/** A typed name as Rust writes it: without `#`, in small letters. */
export const normalized = (name: string): string =>
  name.trim().replace(/^#/, "").trim().replace(/\s+/gu, " ").normalize("NFC").toLowerCase();

/** Opens the topic of this name, and joins it if necessary. If Rust refuses, the join dialog asks. */
export async function openByName(name: string): Promise<void> {
  const joined = await useTopics.getState().join(name, false);
  const { openTopic, setOverlay } = useView.getState();
  if (!("code" in joined)) {
    openTopic(joined.id);
    return;
  }
  whenNoDialogIsOpen(() => {
    setOverlay({ kind: "join", name, error: joined });
  });
}

/** Opens a new private topic, and says so if it got another name than `wanted`. */
export function openAdded(topic: TopicView, wanted: string): void {
  useView.getState().openTopic(topic.id);
  const [taken, kept] = [normalized(wanted), topic.name];
  if (taken === normalized(kept)) return;
  useToasts.getState().show({
    kind: "done",
    text: (t) => t.private.rename.keptAs(isolated(taken), isolated(kept)),
    action: {
      label: (t) => t.private.rename.do,
      run: () => {
        useView.getState().setOverlay({ kind: "rename", topic: topic.id });
      },
    },
  });
}
