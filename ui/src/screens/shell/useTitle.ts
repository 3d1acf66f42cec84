// The title of the window: the view on screen, and before it what waits for the user. Rust gives it to
// the desktop. The icon of an installed page gets the same count.
import { useEffect } from "react";
import { badge } from "../../domain/count";
import { useText } from "../../i18n";
import { useView } from "../../stores/app/view";
import { useTopicName } from "../../stores/topics/topics";
import { useListCount, useRequestCount } from "./counts";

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
  const count = useListCount() + useRequestCount();
  useEffect(() => {
    const plain = name === "" ? "kukuri" : `${name} – kukuri`;
    document.title = count === 0 ? plain : `(${badge(count)}) ${plain}`;
  }, [name, count]);
  useEffect(() => {
    const show = () => {
      // A system may refuse it, as it may notifications.
      if ("setAppBadge" in navigator) void navigator.setAppBadge(count).catch(() => undefined);
    };
    show();
    // A push message may have set another count meanwhile.
    document.addEventListener("visibilitychange", show);
    return () => {
      document.removeEventListener("visibilitychange", show);
    };
  }, [count]);
}
