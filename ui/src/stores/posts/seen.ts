// Up to which post each topic was read on this screen, and when; for the line "2 new since 08:55".
import { isInFuture } from "../../domain/unread";
import { keep, kept } from "../app/storage";

export type Seen = { writtenAt: number; id: string; at: number };
type AllSeen = Record<string, Seen>;

const isAllSeen = (value: unknown): value is AllSeen =>
  typeof value === "object" &&
  value !== null &&
  Object.values(value).every(
    (seen: unknown) =>
      typeof seen === "object" &&
      seen !== null &&
      "writtenAt" in seen &&
      "id" in seen &&
      "at" in seen,
  );

export function seenOf(topic: string): Seen | null {
  const seen = kept<AllSeen>("seen", isAllSeen, {})[topic];
  // A note from a time when the clock was ahead would cover every new post.
  return seen === undefined || isInFuture(seen.writtenAt, Date.now()) ? null : seen;
}

export function rememberSeen(topic: string, seen: Seen): void {
  keep("seen", { ...kept<AllSeen>("seen", isAllSeen, {}), [topic]: seen });
}

export function forgetSeen(topic: string): void {
  const { [topic]: _forgotten, ...others } = kept<AllSeen>("seen", isAllSeen, {});
  keep("seen", others);
}
