// A change of members, as a sentence.
import type { Change } from "../../domain/changes";
import { moment } from "../../domain/time";
import type { Text } from "../../i18n";
import type { Language } from "../../ipc/bindings";
import { called } from "./usePersons";

export function textOfChange(change: Change, now: number, language: Language, t: Text): string {
  const at = moment(change.at, now, language);
  const p = t.private;
  switch (change.kind) {
    case "came":
      return change.who.length === 1
        ? p.came(called(change.who[0] ?? null, t), at)
        : p.manyCame(change.who.length);
    case "left":
      return p.left(called(change.who, t), at);
    case "removed":
      return p.removedBy(called(change.who, t), called(change.by, t), at);
    case "removed_by_owner_key":
      return p.removedByOwnerKey(called(change.who, t), at);
    case "admin":
      return p.madeAdmin(called(change.who, t), at);
  }
}
