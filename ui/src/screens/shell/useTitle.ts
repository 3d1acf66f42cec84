// The title of the window: the view on screen, and before it how many posts mention or answer
// the user. Rust gives it to the desktop.
import { useEffect } from "react";
import { useText } from "../../i18n";
import { useMentions } from "../../stores/mentions";
import { useShelf } from "../../stores/shelf";
import { useView } from "../../stores/view";
import { useTopicName } from "../../stores/topics";

export function useTitle(): void {
  const t = useText();
  const topic = useTopicName(useView((store) => store.topic));
  const screen = useView((store) => store.screen);
  const name = {
    topic,
    home: t.home.title,
    bookmarks: t.bookmarks.title,
    search: t.search,
    settings: t.settings,
  }[screen];
  const muted = useShelf((store) => store.muted);
  const count = useMentions(({ byTopic }) =>
    Object.entries(byTopic).reduce(
      (sum, [id, ids]) => sum + (muted.includes(id) ? 0 : ids.length),
      0,
    ),
  );
  useEffect(() => {
    const place = name === "" ? "kukuri" : `${name} – kukuri`;
    document.title = count === 0 ? place : `(@${String(count)}) ${place}`;
  }, [name, count]);
}
