// The keys that act in the whole window. Never while a word is composed, and single letters never
// while somebody types.
import { useEffect } from "react";
import {
  focusComposer,
  isChosenByKeys,
  isComposing,
  isPrintable,
  isSelectedByKeys,
  isTyping,
  moveFocus,
  shortcutKey,
  typeInComposer,
} from "../../components/focus";
import { countedIn } from "../../domain/first-messages";
import { takesInvites } from "../../domain/groups";
import { textOf } from "../../i18n";
import * as ipc from "../../ipc";
import { activeComposer, attachChosen } from "../../stores/files/attachments";
import { useEntry } from "../../stores/entries/entry";
import { useSearch } from "../../stores/posts/search";
import { useArrangement } from "../../stores/topics/arrangement";
import { TEXT_SIZES, useSettings } from "../../stores/app/settings";
import { useThread } from "../../stores/posts/thread";
import { useTopics } from "../../stores/topics/topics";
import { useView, WIDE } from "../../stores/app/view";
import { moveArea, moveWithin } from "./areas";

export function useKeys(): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (isComposing(event) || event.defaultPrevented) return;
      if (act(event)) event.preventDefault();
    };
    window.addEventListener("keydown", onKey);
    return () => {
      window.removeEventListener("keydown", onKey);
    };
  }, []);
}

/** Does what the key stands for; whether it stands for anything. */
export function act(event: KeyboardEvent): boolean {
  const view = useView.getState();
  if (view.overlay !== null) return false;
  if (event.key === "F6") return moveArea(event.shiftKey ? -1 : 1);
  if (event.key === "Tab" && !event.ctrlKey && !event.altKey && !event.metaKey) {
    // Many fields are gone through one by one.
    if (event.target instanceof Element && event.target.closest("[data-fields]") !== null)
      return false;
    return moveArea(event.shiftKey ? -1 : 1);
  }
  if (event.ctrlKey || event.metaKey) return withControl(event);
  if (event.altKey) return withAlt(event);
  if (event.key === "F1") {
    view.setOverlay({ kind: "shortcuts" });
    return true;
  }
  if (event.key === "Escape") return escape();
  if (moveWithin(event)) return true;
  if (isPrintable(event) && !isTyping(event.target)) return printable(event);
  return false;
}

/** A letter acts where something was chosen by the keyboard; otherwise it is written. */
function printable(event: KeyboardEvent): boolean {
  const target = event.target instanceof Element ? event.target : null;
  const isPressing = event.key === " " && target?.closest("button, [role=button]") != null;
  if (isChosenByKeys() && isPressing) return false;
  const hasComposer = document.querySelector("[data-composer]") !== null;
  if (event.key === "?" && (isSelectedByKeys() || !hasComposer)) {
    useView.getState().setOverlay({ kind: "shortcuts" });
    return true;
  }
  // The letter itself comes into the field, because that has the focus by then.
  if (useView.getState().screen === "topic") typeInComposer(target);
  return false;
}

function withControl(event: KeyboardEvent): boolean {
  const view = useView.getState();
  if (/^[1-9]$/.test(event.key)) {
    const topic = useTopics.getState().topics[Number(event.key) - 1];
    if (topic !== undefined) view.openTopic(topic.id);
    return true;
  }
  switch (shortcutKey(event).toLowerCase()) {
    case "k":
      view.setOverlay({ kind: "palette" });
      return true;
    case "n":
      view.setOverlay({ kind: "pencil" });
      return true;
    case "f":
      useSearch.getState().setTopic(event.shiftKey ? null : view.topic);
      view.openSearch();
      // It may be open already; then its words are to be typed over.
      document.querySelector<HTMLInputElement>(".search-field input")?.select();
      return true;
    case "i":
      return invite();
    case "u":
      return attach();
    case "j":
      return inbox();
    case "b":
      view.openBookmarks();
      return true;
    case "m":
      return members();
    case "\\":
      view.setList(!view.isListOpen);
      return true;
    case "+":
    case "=":
    case ";":
      return changeTextSize(1);
    case "-":
      return changeTextSize(-1);
    case "0":
      return changeTextSize(0);
    case ",":
      view.openSettings();
      return true;
    default:
      return false;
  }
}

function attach(): boolean {
  const draft = activeComposer();
  const { language } = useSettings.getState().settings;
  if (draft !== undefined) void attachChosen(draft, textOf(language).files.attach);
  return draft !== undefined;
}

/** Opens the inbox with its first item chosen; closes it from there. */
function inbox(): boolean {
  const { isInboxOpen, setInbox } = useView.getState();
  const first = () => document.querySelector<HTMLElement>(".inbox-item");
  if (isInboxOpen && first() !== null && document.activeElement?.closest(".panel") == null) {
    moveFocus(first());
    return true;
  }
  setInbox(!isInboxOpen);
  if (!isInboxOpen) requestAnimationFrame(() => first()?.focus());
  return true;
}

/** Only private topics have invites: everybody can come to the others. */
function invite(): boolean {
  const { screen, topic: id, setOverlay } = useView.getState();
  const topic = useTopics.getState().topics.find((one) => one.id === id);
  if (screen !== "topic" || topic === undefined || !takesInvites(topic)) return false;
  setOverlay({ kind: "invite", topic: topic.id });
  return true;
}

/**
 * Opens the panel and closes it. Its first person gets the focus, or in a talk its first button.
 */
function members(): boolean {
  const { isPanelOpen, setPanel } = useView.getState();
  const first = () =>
    document.querySelector<HTMLElement>("[data-person]") ??
    document.querySelector<HTMLElement>(".panel-actions button");
  if (isPanelOpen && first() !== null && document.activeElement?.closest(".panel") == null) {
    moveFocus(first());
    return true;
  }
  setPanel(!isPanelOpen);
  // After the composer, which has the focus whenever something was opened or closed.
  if (!isPanelOpen) requestAnimationFrame(() => first()?.focus());
  return true;
}

/** The text larger (1), smaller (-1) or as it was made (0). */
function changeTextSize(by: -1 | 0 | 1): boolean {
  // A browser has these keys itself.
  if (ipc.isBrowser()) return false;
  const { settings, change } = useSettings.getState();
  const now = settings.text_size;
  const next =
    by === 0
      ? 100
      : by > 0
        ? TEXT_SIZES.find((size) => size > now)
        : TEXT_SIZES.findLast((size) => size < now);
  if (next !== undefined && next !== now) void change({ text_size: next });
  return true;
}

function withAlt(event: KeyboardEvent): boolean {
  const view = useView.getState();
  switch (event.key) {
    case "Home":
      view.openHome();
      return true;
    case "1":
      view.openTab("timeline");
      return true;
    case "2": {
      const topic = useTopics.getState().topics.find(({ id }) => id === view.topic);
      if (topic?.talk === undefined) view.openTab("entries");
      return true;
    }
    case "3":
      view.openTab("connection");
      return true;
    case "ArrowUp":
    case "ArrowDown":
      return moveTopic(event.key === "ArrowDown" ? 1 : -1, event.shiftKey);
    default:
      return false;
  }
}

function moveTopic(by: number, isUnreadOnly: boolean): boolean {
  const { topics } = useTopics.getState();
  const { muted } = useArrangement.getState();
  const { topic, openTopic } = useView.getState();
  const at = topics.findIndex((one) => one.id === topic);
  for (let step = 1; step <= topics.length; step += 1) {
    const next = topics[(at + by * step + topics.length * step) % topics.length];
    const isWanted =
      !isUnreadOnly || (next !== undefined && countedIn(next) > 0 && !muted.includes(next.id));
    if (next !== undefined && isWanted) {
      openTopic(next.id);
      return true;
    }
  }
  return true;
}

function escape(): boolean {
  const view = useView.getState();
  if (view.isListOpen) view.setList(false);
  else if (view.isInboxOpen && window.innerWidth < WIDE) view.setInbox(false);
  else if (view.isPanelOpen && window.innerWidth < WIDE && view.screen === "topic") {
    view.setPanel(false);
  } else if (view.isThreadOpen) {
    view.setThread(false);
    useThread.getState().close();
  } else if (
    view.screen === "topic" &&
    view.tab === "entries" &&
    useEntry.getState().key !== null
  ) {
    useEntry.getState().close();
  } else if (view.screen !== "topic") view.backToTopic();
  else if (view.tab !== "timeline") view.openTab("timeline");
  else return document.activeElement?.closest(".panel") != null && focusComposer();
  return true;
}
