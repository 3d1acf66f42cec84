// Notifications that the page shows itself while it is in the background, without a push service. The node decides
// what notifies, writes the text, and gives each notification out only once: to a tab or by push.
import { create } from "zustand";
import { request } from "../../ipc/browser/http";
import { readSettings } from "../../ipc/browser/settings";
import { showNotice } from "../../worker/notice";
import { keep, kept } from "../app/storage";
import { registerWorker } from "./worker";

const SWITCH = "notifies-in-background";

const isSwitchedOn = () => kept(SWITCH, (value) => typeof value === "boolean", false);
const isAllowed = () => "Notification" in window && Notification.permission === "granted";

export const useNotifiesInBackground = create<boolean>(() => isSwitchedOn() && isAllowed());

/** It reads the settings from the storage, because another tab may have changed them. */
function takeNotices() {
  const { language, notification_text: with_text } = readSettings();
  return request("take_notices", { language, with_text });
}

/** Call it within a click: the browser asks its user. Stays off if they refuse, or if the node is too old. */
export async function setNotifiesInBackground(isOn: boolean): Promise<void> {
  if (isOn) {
    if ((await Notification.requestPermission()) !== "granted") return;
    // The user looks at the page, so nothing that has waited until now needs to be shown.
    await takeNotices();
  }
  keep(SWITCH, isOn);
  useNotifiesInBackground.setState(isOn, true);
}

/** Shows the notifications that are due, if the user has switched on these or push messages. */
export function showNotices(): void {
  if (!isAllowed() || !(isSwitchedOn() || readSettings().notifications)) return;
  const show = async () => {
    // Take nothing that cannot be shown.
    await registerWorker();
    const registration = await navigator.serviceWorker.ready;
    for (const notice of await takeNotices()) await showNotice(registration, notice);
  };
  // What the page has not taken stays with the node, which pushes it.
  show().catch(() => undefined);
}
