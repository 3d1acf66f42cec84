// What this person's devices are called on screen.
import { givenName } from "../domain/names";
import type { OwnDevicesView } from "../ipc/bindings";
import type { Text } from "./en";

/** The name of a device, also of a removed one; without a name, the start of its endpoint. */
export function ownDeviceName(peer: string, view: OwnDevicesView | null, t: Text): string {
  const known = view === null ? [] : [...view.devices, ...view.checklist.removed];
  return givenName(known.find((one) => one.peer_id === peer)?.name) ?? t.devices.named(peer);
}
