// When a key stands beside an author's name. Pure. A stranger shares no private topic or talk with the user.
import type { AuthorView, ContactView } from "../ipc/bindings";
import { folded } from "./folded";

/** `lookalike`: somebody unknown uses the name of the user or of a person whom the user knows. */
export type KeyShown = "none" | "key" | "lookalike";

type Contacts = ReadonlyMap<string, ContactView>;

/** Case, width, spaces and invisible characters do not tell two names apart. */
const comparable = (name: string | null) => folded(name ?? "").replace(/[\s\p{Cf}\p{Cc}]/gu, "");

const knownNames = new WeakMap<Contacts, ReadonlySet<string>>();

function namesIn(contacts: Contacts): ReadonlySet<string> {
  let names = knownNames.get(contacts);
  if (names === undefined) {
    const known = [...contacts.values()].filter((one) => one.is_known);
    names = new Set(known.flatMap((one) => [one.author.name, one.nickname].map(comparable)));
    knownNames.set(contacts, names);
  }
  return names;
}

type Setting = {
  own: { pubkey: string; name: string | null };
  /** Null while the node has not said whom the user knows. */
  contacts: Contacts | null;
  isPublic: boolean;
  /** Another author on screen has this name. */
  isNamesake: boolean;
};

export function keyShownFor(author: AuthorView, setting: Setting): KeyShown {
  const { own, contacts } = setting;
  const contact = contacts?.get(author.pubkey);
  if (author.pubkey === own.pubkey) return "none";
  if (contact?.is_known === true) return contact.has_namesake ? "key" : "none";
  const name = comparable(contact?.nickname ?? author.name);
  // Somebody without a name is called by their key already.
  if (name === "") return "none";
  if (name === comparable(own.name))
    return contacts === null && !setting.isPublic ? "key" : "lookalike";
  if (contacts !== null && namesIn(contacts).has(name)) return "lookalike";
  return setting.isPublic || setting.isNamesake ? "key" : "none";
}
