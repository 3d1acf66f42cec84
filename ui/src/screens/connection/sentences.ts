// A lane in words: what was done, what came of it, and what can be done about it. Pure.
import type { Lane } from "../../domain/lanes";
import { duration, seconds } from "../../domain/time";
import { detailOf } from "../../i18n/findings";
import type { Text } from "../../i18n";
import type { Language } from "../../ipc/bindings";
import type { SettingsGroup } from "../../stores/app/view";

export type Tone = "neutral" | "accent" | "warn" | "danger";
export type Words = {
  when: string;
  chip: { text: string; tone: Tone };
  /** What is known, then what it may mean. */
  facts: string[];
  hints: string[];
  remedy: { text: string; group: SettingsGroup } | null;
};

export function wordsOf(
  lane: Lane,
  isAlone: boolean,
  nowMs: number,
  t: Text,
  language: Language,
): Words {
  return {
    when: whenOf(lane, t),
    chip: chipOf(lane, isAlone, t),
    facts: [...factsOf(lane, isAlone, t, language), ...ageOf(lane, nowMs, t)],
    hints: hintsOf(lane, t),
    remedy: remedyOf(lane, t),
  };
}

function whenOf(lane: Lane, t: Text): string {
  if (lane.source === "dht" && lane.asked > 0) return t.dhtAttempts(lane.asked);
  const devices = lane.found + lane.elsewhere + lane.silent;
  const when = t.laneWhen[lane.source];
  return devices > 0 && lane.source !== "mdns" ? t.triedCount(devices, when) : when;
}

function chipOf(lane: Lane, isAlone: boolean, t: Text): Words["chip"] {
  if (!lane.isOn) {
    const isUnset = lane.source === "bootstrap" || lane.source === "manual";
    return { text: isUnset ? t.chips.unused : t.chips.off, tone: "neutral" };
  }
  switch (lane.status) {
    case "done":
      return { text: t.chips.found(lane.here), tone: "accent" };
    case "trying":
      return { text: lane.source === "mdns" ? t.chips.listening : t.chips.asking, tone: "warn" };
    case "broken":
      return {
        text:
          lane.silent > 0 && lane.source !== "dht"
            ? t.chips.unreachable(lane.silent)
            : t.chips.failed,
        tone: "danger",
      };
    case "waiting":
      return { text: isAlone ? t.chips.waiting : t.chips.unused, tone: "neutral" };
    case "not-found":
      if (lane.found > 0) return { text: t.chips.left, tone: "neutral" };
      return { text: t.chips.nobody, tone: "neutral" };
    case "not-used":
      return { text: t.chips.nobody, tone: "neutral" };
  }
}

function factsOf(lane: Lane, isAlone: boolean, t: Text, language: Language): string[] {
  if (!lane.isOn) {
    if (lane.source === "bootstrap" || lane.source === "manual") {
      return [t.lane.noneConfigured[lane.source]];
    }
    return [t.lane.off];
  }
  const facts: string[] = [];
  if (lane.here > 0) facts.push(t.lane.found(lane.here, duration(lane.firstTookMs ?? 0)));
  if (lane.found > lane.here) facts.push(t.lane.left(lane.found - lane.here));
  if (lane.elsewhere > 0) facts.push(t.lane.answeredElsewhere(lane.elsewhere));
  if (lane.source === "dht") facts.push(...dhtFacts(lane, t));
  else if (lane.silent > 0 && lane.source !== "mdns") facts.push(t.lane.noAnswer(lane.silent));
  if (facts.length === 0) facts.push(quiet(lane, isAlone, t));
  const failure = lane.failure === null ? "" : detailOf(lane.failure, language);
  if (failure !== "") facts.push(t.lane.said(failure));
  return facts;
}

/** What was found out a while ago may have changed since. */
const FRESH_MS = 10_000;

function ageOf(lane: Lane, nowMs: number, t: Text): string[] {
  const age = lane.lastMs === null ? 0 : nowMs - lane.lastMs;
  return lane.isOn && age >= FRESH_MS ? [t.lane.lastTried(t.entries.span(age))] : [];
}

function dhtFacts(lane: Lane, t: Text): string[] {
  if (lane.found > 0) return [];
  if (lane.silent > 0) return [t.lane.dhtUnreachable];
  const ended = lane.asked - (lane.askingSinceMs === null ? 0 : 1);
  if (ended > 0) return [t.lane.dhtEmpty(ended)];
  return lane.askingSinceMs === null ? [] : [t.lane.asking(seconds(lane.askingSinceMs))];
}

/** The sentence of a lane where nothing has come of anything. */
function quiet(lane: Lane, isAlone: boolean, t: Text): string {
  if (lane.source === "mdns") return t.lane.mdnsSilent;
  if (lane.source === "known" && lane.status !== "trying") return t.lane.knownNone;
  if (lane.status === "waiting") {
    if (lane.source === "bootstrap") return isAlone ? t.lane.waits : t.lane.notNeeded;
    return t.lane.notTried;
  }
  return lane.askingSinceMs === null ? t.lane.notTried : t.lane.asking(seconds(lane.askingSinceMs));
}

function hintsOf(lane: Lane, t: Text): string[] {
  if (!lane.isOn || lane.found > 0) return [];
  if (lane.source === "mdns") return [t.lane.mdnsHint];
  if (lane.source === "dht") {
    return [
      lane.publishedMs === null ? t.lane.notPublished : t.lane.published(seconds(lane.publishedMs)),
    ];
  }
  return lane.status === "broken" ? [t.lane.switchedOff] : [];
}

function remedyOf(lane: Lane, t: Text): Words["remedy"] {
  if (lane.found > 0) return null;
  const off = { text: t.remedies.switchOn, group: "finding" } as const;
  switch (lane.source) {
    case "mdns":
      return lane.isOn ? { text: t.remedies.address, group: "finding" } : off;
    case "bootstrap":
      return { text: t.remedies.bootstrap, group: "finding" };
    case "manual":
      return { text: t.remedies.address, group: "finding" };
    case "dht":
      if (!lane.isOn) return off;
      return lane.status === "broken" ? { text: t.remedies.network, group: "network" } : null;
    case "known":
      return lane.isOn ? null : off;
    case "ticket":
      return null;
  }
}
