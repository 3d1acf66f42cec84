// Invented accounts of looking for people: alone in a topic for 7.9 s, and connected by several ways.
import type {
  AttemptResult,
  AttemptView,
  CheckName,
  ChecksView,
  CheckView,
  Reason,
  SourceKind,
  SourceView,
} from "../bindings";

const ALONE_FOR_MS = 7900;

/** Why an attempt ended as it did, as Rust tells it. */
type Why = Pick<AttemptView, "detail" | "reason" | "words">;

const because = (reason: Reason, en: string, ja: string): Why => ({
  detail: en,
  reason,
  words: { en, ja },
});

const NOTHING: Why = { detail: "" };
const NOT_IN_TOPIC = because(
  { kind: "not_in_topic" },
  "is not in this topic",
  "このトピックにいません",
);
const TIMED_OUT = because({ kind: "timed_out" }, "no answer in time", "時間内に応答なし");
const NO_RECORD = because(
  { kind: "no_record" },
  "nobody has published a record",
  "レコードを公開した人がいません",
);
const PUBLISHED = because({ kind: "published" }, "own record published", "自分のレコードを公開");

export function aloneAttempts(now: number): AttemptView[] {
  const joined = now - ALONE_FOR_MS;
  const attempt = (
    source: SourceKind,
    peer: string | null,
    after: number,
    took: number | null,
    result: AttemptResult,
    why = NOTHING,
  ): AttemptView => ({
    source,
    peer: peer === null ? null : peer.repeat(64),
    started_at: new Date(joined + after).toISOString(),
    started_after_ms: after,
    took_ms: took,
    result,
    ...why,
  });
  return [
    attempt("mdns", null, 0, null, "running"),
    attempt("known", "8", 0, 600, "nothing", NOT_IN_TOPIC),
    attempt("known", "9", 0, 3000, "timed_out", TIMED_OUT),
    attempt("dht", null, 0, 5000, "nothing", NO_RECORD),
    attempt("dht", null, 300, 600, "published", PUBLISHED),
    attempt("bootstrap", "5", 3000, 300, "nothing", NOT_IN_TOPIC),
    attempt("bootstrap", "6", 3000, 3000, "timed_out", TIMED_OUT),
    attempt("dht", null, 5400, null, "running"),
  ];
}

export function connectedAttempts(now: number): AttemptView[] {
  const joined = now - 2_900_000;
  const attempt = (
    source: SourceKind,
    peer: string | null,
    after: number,
    took: number,
    result: AttemptResult,
  ): AttemptView => ({
    source,
    peer: peer === null ? null : peer.repeat(64),
    started_at: new Date(joined + after).toISOString(),
    started_after_ms: after,
    took_ms: took,
    result,
    detail: "",
  });
  return [
    attempt("mdns", "a", 0, 340, "found"),
    attempt("mdns", "b", 20, 342, "found"),
    attempt("known", "c", 0, 610, "found"),
    attempt("dht", null, 0, 1800, "found"),
    attempt("dht", "d", 1800, 300, "found"),
    attempt("dht", "e", 1800, 1600, "found"),
  ];
}

export const SOURCES: readonly SourceView[] = [
  { source: "known", enabled: true, state: "tried at 0.0 s", result: "-" },
  { source: "mdns", enabled: true, state: "listening", result: "no one on this network" },
  {
    source: "dht",
    enabled: true,
    state: "asking since 5.4 s",
    result: "own record published at 0.9 s",
  },
  { source: "bootstrap", enabled: true, state: "tried at 3.0 s", result: "no answer in time" },
  { source: "manual", enabled: false, state: "-", result: "none configured" },
];

const ok = (name: CheckName, took_ms: number, en: string, ja: string): CheckView => ({
  name,
  result: "ok",
  detail: en,
  took_ms,
  words: { en, ja },
});

export const CHECKS: ChecksView = {
  checks: [
    ok("UDP", 210, "works", "往復できます"),
    ok("LAN", 40, "works", "使えます"),
    ok("DHT", 3, "183 nodes known", "183 ノードを把握"),
    ok("clock", 1, "right", "合っています"),
    ok("keyring", 12, "answers in 12 ms", "12 ms で応答"),
    ok("database", 90, "31 MB, sound", "31 MB、破損なし"),
    ok("node", 2, "version 0.1.0", "バージョン 0.1.0"),
  ],
  cause: null,
  remedy: null,
};
