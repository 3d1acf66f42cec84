// What is left to do after a device was removed. Pure.
import type { ChecklistView, Loss } from "../ipc/bindings";

/** What to assume about a device until the user knows better. */
export const WORST_LOSS: Loss = { is_wiped: false, had_owner_keys: true };

/** The number of steps that are not done. */
export const openSteps = ({ unpaired, lines }: ChecklistView): number =>
  unpaired.length + lines.filter(({ cure }) => cure.what !== "shut_out").length;

/** Whether only talks are left. A request for a new talk goes through the other topics. */
export const mayTalkAnew = ({ unpaired, lines }: ChecklistView): boolean =>
  unpaired.length === 0 &&
  lines.every(({ cure }) => cure.what === "shut_out" || cure.what === "talk_anew");
