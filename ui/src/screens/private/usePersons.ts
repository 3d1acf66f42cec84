// The members of a private topic with their devices, put together from what the stores hold.
import { useMemo } from "react";
import { presentOf, type Device, type Person } from "../../domain/presence";
import { isolated, nameOf, shortId } from "../../domain/names";
import type { Text } from "../../i18n";
import type { AuthorView, TopicView } from "../../ipc/bindings";
import { useApp } from "../../stores/app/app";
import { useContacts } from "../../stores/people/contacts";
import { useMembers } from "../../stores/people/members";
import { usePresence } from "../../stores/people/presence";
import { useRosterOf } from "../../stores/private/roster";

/** Empty in a public topic, and before the node has answered. */
export function usePersons(topic: TopicView): readonly Person[] {
  const roster = useRosterOf(topic.id);
  const peers = useMembers((store) => store.here);
  const people = usePresence((store) => store.people);
  const ownDevice = useApp(({ state }) => (state.stage === "ready" ? state.status.peer_id : ""));
  return useMemo(() => {
    const connected = ({ pubkey }: AuthorView) =>
      peers.filter((peer) => peer.author?.pubkey === pubkey).map((peer) => peer.id);
    // The node reports the presence of others only.
    const online = (roster?.members ?? []).flatMap(
      ({ author }) => people.get(author.pubkey)?.online_devices ?? connected(author),
    );
    return presentOf(roster?.members ?? [], new Set(online), ownDevice);
  }, [roster, peers, people, ownDevice]);
}

/** What one device of a person is called. Devices have no names of their own. */
export function deviceName(person: Person, device: Device, t: Text): string {
  if (person.devices.length === 1) return t.private.device;
  return t.private.deviceNumber(person.devices.indexOf(device) + 1);
}

/** A person in a sentence. */
export function called(author: AuthorView | null, t: Text): string {
  if (author === null) return t.private.somebody;
  const name = isolated(nameOf(author));
  // A namesake gets the end of their key, as in the list of members.
  const hasNamesake = useContacts.getState().contacts?.get(author.pubkey)?.has_namesake === true;
  return hasNamesake ? `${name} …${author.npub.slice(-4)}` : name;
}

/** A person who may be an impostor, with the start of their key as the terminal and their own settings show it. */
export const calledWithKey = (author: AuthorView): string =>
  `${isolated(nameOf(author))} (${shortId(author.pubkey)})`;

/** Whom to ask for what only an admin can do, the owner first. */
export const adminsOf = (persons: readonly Person[], own: string): readonly string[] =>
  persons
    .filter((person) => person.role !== "member" && person.author.pubkey !== own)
    .slice(0, 2)
    .map((person) => isolated(nameOf(person.author)));
