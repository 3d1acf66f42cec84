// What the page does while its node cannot be reached, and when it is back.
import { paced } from "../../domain/pace";
import { isLost, recordArrival, reach } from "../../ipc/browser/reach";
import { useApp } from "../app/app";
import { useLink } from "../app/link";
import { readAllAgain } from "../app/news";
import { sendOutbox } from "../writing/sending";
import { keptAt, loadKept, onPictureLoad, showKept } from "./kept";
import { lookForNewVersion } from "./worker";
import { dropLiveAnswers } from "../app/queries";
import { loadSession } from "./session";

/** A shorter loss, such as a restart or a change of the network, needs no notice. */
const AWAY_AFTER_MS = 5000;
const CATCH_UP_MS = 2000;
/** A start that takes longer shows the kept posts meanwhile. */
const SLOW_START_MS = 4000;

export function watchAbsence(): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const resume = paced(CATCH_UP_MS, async () => {
    const { state, isKept, start } = useApp.getState();
    if (isLost()) return;
    if (state.stage === "ready" && !isKept) await readAllAgain();
    else await start();
    void loadSession();
    void lookForNewVersion();
  });
  const loaded = loadKept();
  setTimeout(() => useApp.getState().state.stage === "starting" && showKept(), SLOW_START_MS);
  onPictureLoad(recordArrival);
  useApp.subscribe(({ state, isKept }, before) => {
    if (state.stage === "blocked" && state.error.code === "closed") void loaded.then(showKept);
    else if (state.stage === "ready" && before.isKept && !isKept) {
      if (!isLost()) useLink.setState({ awayAsOf: null });
      resume();
    }
  });
  reach.subscribe(({ lostAt, heardAt }) => {
    clearTimeout(timer);
    const awayAsOf = lostAt !== null && useApp.getState().isKept ? keptAt() : null;
    useLink.setState({ isLost: lostAt !== null, awayAsOf });
    if (lostAt === null) {
      sendOutbox();
      resume();
      return;
    }
    // The next try of the stream gets its chance.
    const leftMs = Math.max(CATCH_UP_MS, lostAt + AWAY_AFTER_MS - Date.now());
    timer = setTimeout(() => {
      showKept();
      useLink.setState({ awayAsOf: useLink.getState().awayAsOf ?? heardAt ?? lostAt });
      dropLiveAnswers();
    }, leftMs);
  });
}
