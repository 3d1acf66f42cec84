// Asks the node for what changes without events.
import { useEffect } from "react";
import { useDevices } from "../../stores/devices/devices";
import { useMembers } from "../../stores/people/members";
import { useOtherCopy } from "../../stores/devices/other-copy";
import { useRoster } from "../../stores/private/roster";
import { useTopics } from "../../stores/topics/topics";
import { useUndelivered } from "../../stores/private/undelivered";
import { useUnheard } from "../../stores/private/unheard";

const POLL_MS = 10000;
/** While nobody is connected there are no distances: only each third time. */
const ALONE_POLLS = 3;
/** While nobody sits here, once a minute: drawing what changed is most of an idle window's work. */
const AWAY_POLLS = 6;
/** Without a key or a movement for so long, nobody sits here. */
const AWAY_AFTER_MS = 20_000;
const SIGNS_OF_LIFE = ["keydown", "pointermove", "focus"] as const;

/** Who is in sync changes without events. So do invites, the checklist, and what a terminal did. */
function refreshTopics(): void {
  useTopics.getState().refresh();
  useRoster.getState().refresh();
  useUnheard.getState().refresh();
  useDevices.getState().refresh();
  useUndelivered.getState().refresh();
}

/** Distances change without events, and so do the addresses of this device. */
export function useNetworkWatch(topic: string | null): void {
  useEffect(() => {
    const { enter, refresh, checkNetwork } = useMembers.getState();
    enter(topic);
    // A call for the list of a phone would delay that for the next topic.
    if (topic !== null) useRoster.getState().refresh();
    useOtherCopy.getState().refresh();
    let passed = 0;
    let lastSign = Date.now();
    const onSign = () => {
      if (Date.now() - lastSign > AWAY_AFTER_MS) {
        refresh();
        refreshTopics();
      }
      lastSign = Date.now();
    };
    const timer = setInterval(() => {
      if (document.visibilityState !== "visible") return;
      const isAlone = useMembers.getState().everywhere.length === 0;
      const isAway = Date.now() - lastSign > AWAY_AFTER_MS;
      passed += 1;
      if (passed < (isAway ? AWAY_POLLS : isAlone ? ALONE_POLLS : 1)) return;
      passed = 0;
      if (isAway && isAlone) {
        // A request that names the topic would make the node search at full pace again, for nobody.
        checkNetwork();
      } else {
        refresh();
        refreshTopics();
      }
      useOtherCopy.getState().refresh();
    }, POLL_MS);
    // What the browser believes is a reason to ask the node, and no more.
    window.addEventListener("online", refresh);
    window.addEventListener("offline", refresh);
    for (const sign of SIGNS_OF_LIFE) window.addEventListener(sign, onSign, { passive: true });
    return () => {
      clearInterval(timer);
      for (const sign of SIGNS_OF_LIFE) window.removeEventListener(sign, onSign);
      window.removeEventListener("online", refresh);
      window.removeEventListener("offline", refresh);
    };
  }, [topic]);
}
