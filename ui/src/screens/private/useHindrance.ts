// Why this device cannot invite to a private topic or remove from it, as the node says.
import { useText } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { useIsLimited } from "../../stores/devices/devices";
import { useRosterOf } from "../../stores/private/roster";
import { adminsOf, usePersons } from "./usePersons";

/** Null if it can, or if the node does not say: then the request itself will. */
export function useHindrance(topic: TopicView): string | null {
  const p = useText().private;
  const own = useOwn();
  const persons = usePersons(topic);
  const isLimited = useIsLimited();
  switch (useRosterOf(topic.id)?.access ?? "admin") {
    case "admin":
      return null;
    case "member":
      return p.access.member(adminsOf(persons, own?.pubkey ?? ""));
    case "key_elsewhere":
      return isLimited ? p.access.limited : p.access.keyElsewhere;
    case "device_removed":
      return p.standing.deviceRemoved;
    case "out":
      return p.standing.out;
  }
}
