// Whom the posts on screen name: for mentions, and to tell two people of one name apart.
import { useMemo } from "react";
import { folded } from "../../domain/folded";
import { cleanName, profileNameOf } from "../../domain/names";
import type { AuthorView, MemberView, PeerView, PostView } from "../../ipc/bindings";

/** Who looks at the posts: oneself, by the name that others read. */
export type Me = { pubkey: string; name: string | null };

export type People = {
  /** Names that can be mentioned, without one's own. */
  names: readonly string[];
  /** The key of the person who had each of these names first. */
  keys: ReadonlyMap<string, string>;
  /** Authors whose name somebody else in the topic had first. */
  namesakes: ReadonlySet<string>;
};

/**
 * Oneself is known best, then whose posts came to this device first: the time that an author writes
 * on a post proves nothing. Who is only connected, or a member, comes last.
 */
export function peopleOf(
  posts: readonly PostView[],
  peers: readonly PeerView[],
  own: Me,
  members: readonly MemberView[] = [],
): People {
  const firstOf = new Map<string, string>();
  const names = new Map<string, string>();
  const namesakes = new Set<string>();
  const meet = (pubkey: string, name: string) => {
    if (name === "") return;
    if (!names.has(name)) names.set(name, pubkey);
    const first = firstOf.get(folded(name));
    if (first === undefined) firstOf.set(folded(name), pubkey);
    else if (first !== pubkey) namesakes.add(pubkey);
  };
  if (own.name !== null) meet(own.pubkey, own.name);
  const cameAt = new Map<string, string>();
  const authors = new Map<string, AuthorView>();
  for (const post of posts) {
    if (post.author.name === null) continue;
    const { pubkey } = post.event;
    authors.set(pubkey, post.author);
    const earliest = cameAt.get(pubkey);
    if (earliest === undefined || post.received_at < earliest) cameAt.set(pubkey, post.received_at);
  }
  const byArrival = [...cameAt].sort(([, a], [, b]) => (a < b ? -1 : a > b ? 1 : 0));
  for (const [pubkey] of byArrival) meet(pubkey, cleanName(authors.get(pubkey)?.name ?? ""));
  for (const peer of peers) {
    if (peer.author?.name) meet(peer.author.pubkey, cleanName(peer.author.name));
  }
  // Also who is away and has written nothing yet.
  for (const { author } of members) meet(author.pubkey, cleanName(author.name ?? ""));
  if (own.name !== null) names.delete(own.name);
  return { names: [...names.keys()], keys: names, namesakes };
}

/** Oneself; the same object as long as one is called the same, so that no post is drawn anew. */
export function useMe(own: AuthorView): Me {
  const { pubkey } = own;
  const name = own.name === null ? null : profileNameOf(own);
  return useMemo(() => ({ pubkey, name }), [pubkey, name]);
}

/** The same, with the same arrays as long as nobody new appears. */
export function usePeople(
  posts: readonly PostView[],
  peers: readonly PeerView[],
  me: Me,
  members?: readonly MemberView[],
): People {
  const people = useMemo(() => peopleOf(posts, peers, me, members), [posts, peers, me, members]);
  const key = `${people.names.join("\n")}\n\n${[...people.namesakes].join("\n")}`;
  // eslint-disable-next-line react-hooks/exhaustive-deps -- the key stands for the people
  return useMemo(() => people, [key]);
}
