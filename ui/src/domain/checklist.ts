// What is left to do after a device was removed. Pure.
import type { ChecklistLine, ChecklistView, Loss } from "../ipc/bindings";

/** What to assume about a device until the user knows better. */
export const WORST_LOSS: Loss = { is_wiped: false, had_owner_keys: true };

const openLines = ({ lines, elsewhere }: ChecklistView): ChecklistLine[] =>
  [...lines, ...elsewhere.flatMap((device) => device.lines)].filter(
    ({ cure }) => cure.what !== "shut_out",
  );

/** Whether there is a checklist. */
export const hasChecklist = ({ removed, unpaired, elsewhere }: ChecklistView): boolean =>
  removed.length + unpaired.length + elsewhere.length > 0;

/** Whether the user has said of each removed device that nobody can get into it. */
export const areWiped = ({ removed }: ChecklistView): boolean =>
  removed.length > 0 && removed.every((one) => one.is_wiped);

const backupSteps = (list: ChecklistView): number =>
  hasChecklist(list) && list.is_backed_up === false ? 1 : 0;

/** The number of steps that are not done. */
export const openSteps = (list: ChecklistView): number =>
  list.unpaired.length +
  openLines(list).length +
  (list.renewed_talks?.length ?? 0) +
  backupSteps(list);

/** The same without renewed direct messages, and without the lines that nobody has answered for 30 days. */
export const urgentSteps = (list: ChecklistView): number =>
  list.unpaired.length +
  openLines(list).filter((line) => !line.is_quiet).length +
  backupSteps(list);

/** Whether somebody is still expected to hear of the removal. */
export const awaitsAnswers = ({ lines }: ChecklistView): boolean =>
  lines.some(({ unheard, is_ended }) => unheard.length > 0 && is_ended !== true);

/** Whether a line asks the user to check newcomers or to revoke invites. Its cure does not say so. */
export const needsCheck = ({ newcomers = [], open_invites }: ChecklistLine): boolean =>
  newcomers.length > 0 || open_invites !== undefined;

/**
 * Whether only talks are left, and topics in which no answer is expected. A request for a new talk goes
 * through the other topics.
 */
export const mayTalkAnew = ({ unpaired, lines }: ChecklistView): boolean =>
  unpaired.length === 0 &&
  lines.every(
    (line) =>
      line.is_left === true ||
      line.cure.what === "shut_out" ||
      line.cure.what === "talk_anew" ||
      (line.cure.what === "keep_running" && line.unheard.length === 0 && !needsCheck(line)),
  );
