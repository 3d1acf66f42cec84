// Whether Enter posts. On a touch screen Return makes a line.
import { useIsTouch } from "../stores/app/device";
import { useSettings } from "../stores/app/settings";

export function useEnterPosts(): boolean {
  const isTouch = useIsTouch();
  return useSettings((store) => store.settings.enter_posts) && !isTouch;
}
