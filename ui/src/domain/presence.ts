// Which members of a private topic are here, and with which devices. Pure.
import type { AuthorView, MemberView, Role } from "../ipc/bindings";

export type Device = {
  id: string;
  isOwn: boolean;
  isHere: boolean;
  /** When it was here last, as far as this device saw. */
  lastSeen: number | null;
  /** When it was first seen under the present key of the topic. */
  keySince: number | null;
};

export type Person = {
  author: AuthorView;
  role: Role;
  since: number;
  devices: readonly Device[];
  isHere: boolean;
  lastSeen: number | null;
};

const timeOf = (at: string | null) => (at === null ? null : Date.parse(at));

/** In the order of the members: by what they may do, then by when they came. */
export function presentOf(
  members: readonly MemberView[],
  onlineDevices: ReadonlySet<string>,
  ownDevice: string,
): Person[] {
  return members.map(({ author, role, since, devices }) => {
    const shown = devices.map((device): Device => {
      const id = device.peer_id;
      const isOwn = id === ownDevice;
      return {
        id,
        isOwn,
        isHere: isOwn || onlineDevices.has(id),
        lastSeen: timeOf(device.last_seen),
        keySince: timeOf(device.secret_since),
      };
    });
    const seen = shown.flatMap((device) => device.lastSeen ?? []);
    return {
      author,
      role,
      since: Date.parse(since),
      devices: shown,
      isHere: shown.some((device) => device.isHere),
      lastSeen: seen.length === 0 ? null : Math.max(...seen),
    };
  });
}
