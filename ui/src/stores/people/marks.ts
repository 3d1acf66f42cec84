// The node's marks for the names on screen: who is a stranger, and who uses the name of somebody known.
import { useEffect } from "react";
import { create } from "zustand";
import * as ipc from "../../ipc";
import type { AuthorView, NameMark } from "../../ipc/bindings";
import { ownAuthor, useApp } from "../app/app";
import { useCommunities } from "../topics/community";
import { useContacts } from "./contacts";
import { onGap } from "../app/news";

/** Beyond this many authors, the oldest marks are dropped and asked for again when needed. */
const MARKS_MAX = 8192;

type Asked = { against: readonly unknown[]; keys: Set<string> };

export const useMarks = create<{ marks: ReadonlyMap<string, NameMark> }>(() => ({
  marks: new Map(),
}));
let asked: Asked = { against: [], keys: new Set() };
let waiting: AuthorView[] = [];

onGap(() => asked.keys.clear());

const keyOf = ({ pubkey, name }: AuthorView) => `${pubkey} ${name ?? ""}`;

async function load(): Promise<void> {
  const authors = waiting;
  waiting = [];
  const answer = await ipc.nameMarks(authors).catch(() => []);
  const marks = new Map([...useMarks.getState().marks].slice(-MARKS_MAX));
  authors.forEach((author, index) => {
    const mark = answer[index];
    if (mark === undefined) asked.keys.delete(keyOf(author));
    else marks.set(keyOf(author), mark);
  });
  useMarks.setState({ marks });
}

/** Asks once for each name, until what it is compared `against` changes. One request serves a whole screen. */
function ask(author: AuthorView, against: readonly unknown[]): void {
  const isStale = against.some((one, index) => one !== asked.against[index]);
  if (isStale || asked.keys.size >= MARKS_MAX) asked = { against, keys: new Set() };
  if (asked.keys.has(keyOf(author))) return;
  asked.keys.add(keyOf(author));
  if (waiting.push(author) === 1) queueMicrotask(() => void load());
}

/** The mark for an author's name. Until the node has answered, whoever is not known is a stranger. */
export function useNameMark(author: AuthorView): NameMark {
  const contacts = useContacts((store) => store.contacts);
  const isOwn = useApp((store) => ownAuthor(store.state)?.pubkey === author.pubkey);
  const ownName = useApp((store) => ownAuthor(store.state)?.name);
  const mark = useMarks(({ marks }) => marks.get(keyOf(author)));
  const circles = useCommunities(({ byTopic }) =>
    Object.values(byTopic)
      .flatMap((one) => (one === undefined ? [] : [one.members, ...one.hosts.map(keyOf)]))
      .join(),
  );
  const contact = contacts?.get(author.pubkey);
  const isNamed = (contact?.nickname ?? author.name) !== null;
  const isStranger = !isOwn && isNamed && contact?.is_known !== true;
  useEffect(() => {
    if (isStranger && contacts !== null) ask(author, [contacts, ownName, circles]);
  }, [author, isStranger, contacts, ownName, circles]);
  if (isStranger) return mark ?? "stranger";
  return contact?.has_namesake === true ? "namesake" : "plain";
}
