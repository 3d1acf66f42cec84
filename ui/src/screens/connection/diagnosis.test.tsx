// The window names the causes of the lab, with its side panel closed. The tables
// come from the sources in Rust, so a new row there is a new row here.
import { readFileSync } from "node:fs";
import { act, render, waitFor } from "@testing-library/react";
import { afterEach, describe, expect, it, vi } from "vitest";
import { detailOf, diagnosisOf, findingOf } from "../../i18n/findings";
import { connect, explain } from "../../ipc";
import type { Cause, Conclusion, Language } from "../../ipc/bindings";
import { aloneAttempts } from "../../ipc/mock/explain";
import { topicOf } from "../../ipc/mock/world";
import { useConnection } from "../../stores/topics/connection";
import { useMembers } from "../../stores/people/members";
import { useSettings } from "../../stores/app/settings";
import { freshMock } from "../../testing/app";
import { WaitingView } from "../private/WaitingView";
import { AdvicePanel } from "./AdvicePanel";
import { CauseNotice } from "./CauseNotice";
import { ConnectionView } from "./ConnectionView";

const rows = (file: string, row: RegExp) =>
  [...readFileSync(`../${file}`, "utf8").matchAll(row)].map((match) => match.slice(1));

const CAUSES = rows("crates/application/src/catalogue/causes.rs", /^ {4}\w+ = "(\w+)",$/gm).flat();

/** A conclusion as Rust sends it. Its plain remedy names a command, which the window must not show. */
const conclusion = (code: string): Conclusion => ({
  cause: `cause ${code}`,
  remedy: "mend it: kukuri up",
  diagnosis: { cause: code as Cause, advice: null },
  cause_words: { en: `cause ${code}`, ja: `原因 ${code}` },
  remedy_words: { en: "mend it", ja: "直してください" },
});

/** The codes that these commands have to name in the lab. */
const namedBy = (tellers: string) =>
  rows("tools/lab/src/faults.rs", new RegExp(`\\((?:${tellers}), "(\\w+)"\\)`, "g")).flat();

const NOTHING: Conclusion = { cause: null, remedy: null };
const ALONE = topicOf("rust-jp");

/** A back end that gives these causes: of the topic, behind it, and of `doctor`. */
async function nodeWith(language: Language, causes: Record<string, string>) {
  const mock = freshMock({ language });
  connect({
    ...mock.transport,
    call: async (name, args) => {
      const answer = await mock.transport.call(name, args);
      const code = causes[name];
      if (code === undefined) return answer;
      return Object.assign({}, answer, code === "" ? NOTHING : conclusion(code));
    },
  });
  await useSettings.getState().load();
  return mock;
}

/** The back end answers without timers, so one turn of React brings all its answers. */
const settled = () => act(() => Promise.resolve());

const notice = () => document.querySelector(".notice")?.textContent ?? "";

afterEach(() => {
  vi.useRealTimers();
});

it("knows the tables of the lab", () => {
  const named = namedBy("Explain|Doctor");
  expect(new Set(named).size).toBeGreaterThanOrEqual(25);
  expect(named.filter((code) => !CAUSES.includes(code))).toEqual([]);
});

describe.each(["en", "ja"] as const)("in %s", (language) => {
  it("the Connection view names the cause and its remedy", async () => {
    await nodeWith(language, { check_cause: "node" });
    render(<ConnectionView topic={ALONE} />);
    await settled();
    expect(notice()).toBe(
      language === "en" ? "Cause node. Mend it." : "原因 node。 直してください。",
    );
  });
});

describe("the cause of a topic", () => {
  it("is never that of another topic", async () => {
    await nodeWith("en", { explain: "nobody_else", check_device: "removed" });
    await useConnection.getState().check();
    render(<ConnectionView topic={ALONE} />);
    await settled();
    expect(notice()).toContain("nobody_else");
  });

  it("gives way to what is behind it, for as long as that is true", async () => {
    vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
    const causes = { explain: "dht", check_cause: "udp_blocked" };
    const mock = await nodeWith("en", causes);
    render(<ConnectionView topic={ALONE} />);
    await settled();
    expect(notice()).toContain("udp_blocked");

    causes.check_cause = "false_names";
    await act(() => vi.advanceTimersByTimeAsync(60_000));
    expect(notice()).toContain("false_names");

    causes.check_cause = "no_internet";
    act(() => {
      useMembers.setState({ offlineSince: 1 });
    });
    await settled();
    expect(notice()).toContain("no_internet");

    Object.assign(causes, { explain: "", check_cause: "" });
    await act(() => vi.advanceTimersByTimeAsync(1000));
    expect(notice()).toBe("");
    const checks = mock.calls.filter((call) => call.name.startsWith("check_"));
    expect(checks.map((call) => call.args)).toEqual(
      ["dht", "dht", "dht", null].map((shown) => ({ shown })),
    );
  });

  it("is the headline when there is no network", async () => {
    await nodeWith("en", { explain: "no_network" });
    render(<ConnectionView topic={ALONE} />);
    await settled();
    expect(document.querySelector("h2")?.textContent).toBe("No network");
    expect(notice()).toContain("no_network");
  });

  it("is named while the topic waits for a member", async () => {
    await nodeWith("en", { explain: "no_log_yet" });
    render(<WaitingView topic={{ ...ALONE, standing: "waiting" }} />);
    await waitFor(() => {
      expect(notice()).toContain("no_log_yet");
    });
  });
});

it("shows the English of a view that has no words", () => {
  const bare = { cause: "the moon is full", remedy: "wait" };
  expect(diagnosisOf(bare, "ja")).toEqual(bare);
  const check = { name: "clock", result: "ok", detail: "agrees", took_ms: 1 } as const;
  expect(findingOf(check, "ja")).toBe("agrees");
  expect(findingOf({ ...check, words: { en: "right", ja: "合っています" } }, "en")).toBe("right");
  const timedOut = aloneAttempts(10_000).filter(({ result }) => result === "timed_out");
  const [attempt] = timedOut;
  if (attempt === undefined) throw new Error("the mock has no such attempt");
  expect(detailOf(attempt, "ja")).toBe("時間内に応答なし");
  delete attempt.words;
  expect(detailOf(attempt, "ja")).toBe("no answer in time");
});

it("advises an invite in a private topic, and not its name", async () => {
  await nodeWith("en", { explain: "nobody_else" });
  const topic = { ...ALONE, visibility: "private" } as const;
  render(<CauseNotice explain={{ ...(await explain(ALONE.id)), topic }} />);
  render(<AdvicePanel topic={topic} onClose={() => undefined} />);
  await settled();
  expect(notice()).toContain("need an invite");
  expect(document.body.textContent).not.toMatch(/Tell (others|somebody) the name/);
});
