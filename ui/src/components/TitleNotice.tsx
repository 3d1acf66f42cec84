// Above a composer: who has changed the topic's title. The page stores which change the user has dismissed.
import { create } from "zustand";
import { isolated, nameOf } from "../domain/names";
import { useText } from "../i18n";
import type { TopicId } from "../ipc/bindings";
import { useOwn } from "../stores/app/app";
import { isTexts, keep, kept } from "../stores/app/storage";
import { useTopics } from "../stores/topics/topics";
import { Button } from "./Button";
import { Notice } from "./Notice";

/** The dismissed title, by topic id. A title that is only written again is no news. Older pages stored its revision. */
const useSeen = create(() => kept("seen-titles", isTexts, {}));
useSeen.subscribe((seen) => keep("seen-titles", seen));

export function TitleNotice({ id, onDismissed }: { id: TopicId; onDismissed: () => void }) {
  const t = useText();
  const title = useTopics((store) => store.topics.find((one) => one.id === id)?.shared_title);
  const seen = useSeen((all) => all[id]);
  const own = useOwn()?.pubkey;
  if (title === undefined || title.by.pubkey === own) return null;
  if (seen === title.text || seen === title.revision) return null;
  const dismiss = () => {
    onDismissed();
    useSeen.setState({ [id]: title.text });
  };
  const button = (
    <Button size="small" onClick={dismiss}>
      {t.timer.dismiss}
    </Button>
  );
  return (
    <Notice kind="info" isAlert actions={button}>
      {t.frame.shared.changed(isolated(nameOf(title.by)), isolated(title.text))}
    </Notice>
  );
}
