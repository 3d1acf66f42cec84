// Rewrites what earlier releases stored under topic names, so that it is stored under topic ids.
import type { TopicView } from "../../ipc/bindings";
import { useDrafts } from "../writing/drafts";
import { useArrangement } from "../topics/arrangement";
import { keep, kept } from "./storage";

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null;
const isRecords = (value: unknown): value is Record<string, unknown>[] =>
  Array.isArray(value) && value.every(isRecord);
const isText = (value: unknown): value is string => typeof value === "string";

/** Replaces the names of these topics by their ids. Other keys stay, so a second run is harmless. */
export function migrateNamesToIds(topics: readonly TopicView[]): void {
  const idsOf = (name: string): string[] => {
    const named = topics.filter((topic) => topic.name === name);
    // Private ones first: a draft for one of them must not turn up in a public topic.
    named.sort((a, b) => Number(b.visibility === "private") - Number(a.visibility === "private"));
    return named.length === 0 ? [name] : named.map(({ id }) => id);
  };
  const idOf = (name: string) => idsOf(name)[0] ?? name;
  const listed = (names: readonly string[]) => [...new Set(names.flatMap(idsOf))];
  /** A key is a topic, and in a thread's draft a second line. What an id already has, it keeps. */
  const rekeyed = <T>(all: Readonly<Record<string, T>>): Record<string, T> =>
    Object.fromEntries(
      Object.entries(all).map(([key, value]) => {
        const byId = key.replace(/^[^\n]*/u, idOf);
        return [byId, all[byId] ?? value];
      }),
    );

  useDrafts.setState(({ texts }) => ({ texts: rekeyed(texts) }));
  useArrangement.setState(({ pinned, muted, order, notices = {} }) => ({
    pinned: listed(pinned),
    muted: listed(muted),
    order: listed(order),
    notices: rekeyed(notices),
  }));
  keep("seen", rekeyed(kept("seen", isRecord, {})));
  keep("topic", idOf(kept("topic", isText, "")));
  keep(
    "deletions",
    kept("deletions", isRecords, []).flatMap((one) =>
      idsOf(String(one["topic"])).map((topic) => ({ ...one, topic })),
    ),
  );
}
