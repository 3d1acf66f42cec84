// Why the files of an own post are not in the mailbox. A newer node may send a reason that this page does not know.
import type { PostView } from "../ipc/bindings";
import type { Text } from ".";

/** Asks the user to keep kukuri running for a post's files, after the reason if there is one. */
export function whyFilesStay({ delivery }: PostView, { mailbox }: Text): string {
  const state = delivery?.files;
  const reason =
    state === undefined || state === "in_mailbox" ? null : mailbox.files.reasons[state];
  return mailbox.delivery.files(reason ?? null);
}
