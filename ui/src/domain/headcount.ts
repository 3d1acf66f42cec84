// Who is connected, by person: somebody may be here with several devices, and so may oneself. Pure.
import type { PeerView } from "../ipc/bindings";

/** How many others there are, and whether one's own other device is among the connected. */
export type Headcount = { people: number; hasOwnDevice: boolean };

/** One entry for each person, or for each device of nobody known: the one that is nearest. */
export function personsOf(peers: readonly PeerView[]): PeerView[] {
  const persons = new Map<string, PeerView>();
  for (const peer of peers) {
    const key = peer.author?.pubkey ?? peer.id;
    const known = persons.get(key);
    if (known === undefined || (known.rtt_ms ?? Infinity) > (peer.rtt_ms ?? Infinity)) {
      persons.set(key, peer);
    }
  }
  return [...persons.values()];
}

export function headcountOf(peers: readonly PeerView[], own: string | null): Headcount {
  const persons = personsOf(peers);
  const others = persons.filter(({ author }) => author === null || author.pubkey !== own);
  return { people: others.length, hasOwnDevice: others.length < persons.length };
}
