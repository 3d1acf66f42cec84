// The people whom the user knows, and the names that the user gave them. The node stores both.
import { replaceEqualDeep } from "@tanstack/react-query";
import { create } from "zustand";
import { cleanName, nameOf, setNicknames } from "../../domain/names";
import * as ipc from "../../ipc";
import type { AppError, AuthorView, ContactView } from "../../ipc/bindings";
import { JOINS, MEMBERS, standingQuery, type Followed } from "../app/queries";

type ContactsStore = Followed & {
  /** By public key. Null until the node has answered. */
  contacts: ReadonlyMap<string, ContactView> | null;
  /** Gives a person a name for the user alone. Null removes it. Returns why that failed. */
  rename: (pubkey: string, nickname: string | null) => Promise<AppError | null>;
};

export const useContacts = create<ContactsStore>((set, get) => {
  const query = standingQuery(ipc.contacts, {
    start: "first",
    // The user's own name decides who is a namesake.
    on: ["names", "profile", ...MEMBERS, ...JOINS],
    show: (all) => {
      const { contacts } = get();
      const before = contacts && [...contacts.values()];
      if (replaceEqualDeep(before, all) === before) return;
      set({ contacts: new Map(all.map((one) => [one.author.pubkey, one])) });
    },
  });
  return {
    contacts: null,
    ...query,
    rename: async (pubkey, nickname) => {
      try {
        await ipc.setNickname(pubkey, nickname);
      } catch (thrown) {
        return ipc.errorOf(thrown);
      }
      await query.load();
      return null;
    },
  };
});

// This listener is the first, so `nameOf` is up to date when a component draws again.
useContacts.subscribe(({ contacts }) => {
  const names = [...(contacts ?? [])].map(
    ([pubkey, { nickname }]) => [pubkey, cleanName(nickname ?? "")] as const,
  );
  setNicknames(new Map(names.filter(([, name]) => name !== "")));
});

const byName = new Intl.Collator("ja");

/** Those with whom the user shares a private topic or a talk, by name. */
export const knownPeople = (contacts: ContactsStore["contacts"]): ContactView[] =>
  [...(contacts?.values() ?? [])]
    .filter(({ is_known }) => is_known)
    .sort((a, b) => byName.compare(nameOf(a.author), nameOf(b.author)));

/** `nameOf`, for a component that must draw again after a rename. */
export const useNameOf = (author: AuthorView): string => useContacts(() => nameOf(author));

/** Draws a component again when a nickname changes. For those that name several people. */
export function useNicknames(): void {
  useContacts((store) => store.contacts);
}

/** Whether somebody else whom the user knows, or the user, has this person's name. */
export const useHasNamesake = (pubkey: string | undefined): boolean =>
  useContacts(({ contacts }) => contacts?.get(pubkey ?? "")?.has_namesake === true);
