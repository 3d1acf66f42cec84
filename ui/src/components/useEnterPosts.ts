// Whether Enter posts. On a touch screen Return makes a line.
import { useIsTouch } from "../stores/device";
import { useSettings } from "../stores/settings";

export function useEnterPosts(): boolean {
  const isTouch = useIsTouch();
  return useSettings((store) => store.settings.enter_posts) && !isTouch;
}
