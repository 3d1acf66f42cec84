// The texts of the invites that this page has made. They are secrets, and last only as long as the page.
import { create } from "zustand";
import * as ipc from "../../ipc";
import type { InviteView, TicketView } from "../../ipc/bindings";

/** By the id of the invite. */
export const useTickets = create<Readonly<Record<string, TicketView>>>(() => ({}));

/** A kept invite stays open for a while after its end, for a request that was made in time. */
export const isPastItsEnd = ({ expires_at }: Pick<InviteView, "expires_at">): boolean =>
  expires_at !== null && Date.parse(expires_at) <= Date.now();

/** Makes an invite, and returns its id. */
export async function makeInvite(...asked: Parameters<typeof ipc.makeInvite>): Promise<string> {
  const made = await ipc.makeInvite(...asked);
  useTickets.setState({ [made.id]: made });
  return made.id;
}
