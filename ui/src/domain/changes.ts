// Who came, left and was removed, from the log of a private topic. Pure.
import type { AuthorView, LogEntryView, MemberView } from "../ipc/bindings";

/** A quiet line of the timeline. */
export type Change = { id: string; at: number } & (
  | { kind: "came"; who: readonly AuthorView[] }
  | { kind: "left" | "admin" | "removed_by_owner_key"; who: AuthorView | null }
  | { kind: "removed"; who: AuthorView | null; by: AuthorView | null }
);

/** Several who came within this time are one line, unless a post lies between them. */
const TOGETHER_MS = 3_600_000;

/** What a founder writes to begin with. */
export const isFounding = (entry: LogEntryView): boolean =>
  entry.by_owner_key !== true &&
  ((entry.what === "joined" && entry.invite === null) ||
    (entry.what === "named_admin" && entry.member?.pubkey === entry.by?.pubkey));

/** Whether somebody came in by this entry, and did not only try. */
export const isArrival = (entry: LogEntryView): entry is LogEntryView & { what: "joined" } =>
  entry.what === "joined" && !entry.is_refused;

/** The entries by which somebody put out the last of their own devices. Who is `lockedOut` has not left. */
export function departures(
  log: readonly LogEntryView[],
  lockedOut: readonly AuthorView[] = [],
): ReadonlySet<string> {
  const devices = new Map<string, Set<string>>();
  const left = new Set<string>();
  for (const entry of log) {
    const who = entry.what === "removed" ? entry.member?.pubkey : entry.by?.pubkey;
    if (who === undefined || entry.is_void === true) continue;
    const own = devices.get(who) ?? new Set<string>();
    devices.set(who, own);
    if (isArrival(entry) && entry.device !== null) own.add(entry.device);
    else if (entry.what === "added_device") own.add(entry.peer_id);
    else if (entry.what === "removed") own.clear();
    else if (entry.what === "put_out_device" && entry.peer_id !== null) {
      const isLast = own.delete(entry.peer_id) && own.size === 0;
      if (isLast && !lockedOut.some(({ pubkey }) => pubkey === who)) left.add(entry.id);
    }
  }
  return left;
}

/** In the order of the log, whatever the clocks of its authors said. */
export function changesOf(
  log: readonly LogEntryView[],
  now: number,
  lockedOut: readonly AuthorView[] = [],
): Change[] {
  const left = departures(log, lockedOut);
  const changes: Change[] = [];
  let latest = 0;
  for (const entry of log) {
    if (isFounding(entry) || entry.is_void === true) continue;
    const at = Math.max(latest, Math.min(Date.parse(entry.at), now));
    const { id, by } = entry;
    if (isArrival(entry) && by !== null) {
      changes.push({ id, at, kind: "came", who: [by] });
    } else if (entry.what === "removed" && entry.by_owner_key === true) {
      changes.push({ id, at, kind: "removed_by_owner_key", who: entry.member });
    } else if (entry.what === "removed") {
      changes.push({ id, at, kind: "removed", who: entry.member, by });
    } else if (entry.what === "named_admin") {
      changes.push({ id, at, kind: "admin", who: entry.member });
    } else if (left.has(id)) changes.push({ id, at, kind: "left", who: by });
    else continue;
    latest = at;
  }
  return changes;
}

/** Who has the key that was made after this entry, as far as this device knows. */
export function keysAfter(
  id: string,
  log: readonly LogEntryView[],
  members: readonly MemberView[],
): { have: number; all: number } {
  const at = log.findIndex((entry) => entry.id === id);
  const isMade = log.some((entry, index) => index > at && entry.what === "new_secret");
  const devices = members.flatMap((member) => member.devices);
  const have = isMade ? devices.filter((device) => device.secret_since !== null).length : 0;
  return { have, all: devices.length };
}

/** By whose invite somebody came last. */
export function invitedBy(pubkey: string, log: readonly LogEntryView[]): AuthorView | null {
  const joined = log.filter(isArrival).findLast((entry) => entry.by?.pubkey === pubkey);
  if (joined === undefined || joined.invite === null) return null;
  return log.find((entry) => entry.id === joined.invite)?.by ?? null;
}

/** The quiet lines around a post: above it, and below the newest one. */
export type Around = { above: readonly Change[]; below: readonly Change[] };

const NONE: readonly Change[] = [];

/**
 * Where the quiet lines stand, by the ids of posts. Those from before the first post are shown only
 * if nothing is older, and those after the last one only if nothing is newer.
 */
export function placed(
  changes: readonly Change[],
  posts: readonly { id: string; at: number }[],
  { hasOlder, hasNewer }: { hasOlder: boolean; hasNewer: boolean },
): ReadonlyMap<string, Around> {
  const positions = new Map<string, Around>();
  const first = posts[0];
  const last = posts.at(-1);
  if (first === undefined || last === undefined) return positions;
  let at = 0;
  for (const change of changes) {
    if (hasOlder && change.at < first.at) continue;
    // Both are in order.
    while (at < posts.length && (posts[at]?.at ?? 0) < change.at) at += 1;
    const next = posts[at];
    if (next === undefined && hasNewer) continue;
    const { id } = next ?? last;
    const { above, below } = positions.get(id) ?? { above: NONE, below: NONE };
    positions.set(
      id,
      next === undefined
        ? { above, below: appended(below, change) }
        : { above: appended(above, change), below },
    );
  }
  return positions;
}

function appended(lines: readonly Change[], change: Change): Change[] {
  const last = lines.at(-1);
  return last?.kind === "came" && change.kind === "came" && change.at - last.at < TOGETHER_MS
    ? [...lines.slice(0, -1), { ...last, who: [...last.who, ...change.who] }]
    : [...lines, change];
}
