// The line at the bottom: how many one is connected to and how, always in a sentence. It follows
// what the stores hold, and those ask at most once a second.
import { Path, type PathSign } from "../../components/signs/Path";
import { headcountOf, inStepOf, personsOf } from "../../domain/headcount";
import { isOver } from "../../domain/groups";
import { isolated } from "../../domain/names";
import { useText, type Text } from "../../i18n";
import type { PeerView, TopicView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app";
import { useMembers } from "../../stores/members";
import { useSettings } from "../../stores/settings";
import { useTopic } from "../../stores/topics";
import { useView } from "../../stores/view";

type Said = { sign: PathSign; sentence: string; more: string; middle: string };

function saidOf(
  peers: readonly PeerView[],
  own: string | null,
  topic: TopicView | undefined,
  isOffline: boolean,
  t: Text,
): Said {
  const headcount = headcountOf(peers, own);
  const isOther = ({ author }: PeerView) => author === null || author.pubkey !== own;
  const persons = personsOf(headcount.people > 0 ? peers.filter(isOther) : peers);
  const count = (path: PeerView["path"]) => persons.filter((one) => one.path === path).length;
  const paths = t.pathCounts(count("lan"), count("direct"), count("relay"));
  const isAlone = topic !== undefined && !isOver(topic) && topic.neighbours === 0;
  if (isOffline && persons.length === 0) {
    return { sign: "none", sentence: t.noNetworkLine, more: "", middle: "" };
  }
  if (isAlone) {
    const middle = persons.length > 0 ? t.connectedElsewhere(headcount) : "";
    return { sign: "trying", sentence: t.lookingFor(isolated(topic.name)), more: "", middle };
  }
  if (persons.length === 0) return { sign: "none", sentence: t.notConnected, more: "", middle: "" };
  const sign = count("lan") > 0 ? "lan" : count("direct") > 0 ? "direct" : "relay";
  return {
    sign: count("direct") > 0 ? "direct" : sign,
    sentence: t.connectedTo(headcount),
    more: paths,
    middle: topic === undefined || isOver(topic) ? "" : stepOf(topic, peers, own, t),
  };
}

/**
 * What keeps this device from having the same posts as the others: a full disk, a wrong clock, posts
 * that are on their way. If nothing does, how many have the same.
 */
function stepOf(topic: TopicView, peers: readonly PeerView[], own: string | null, t: Text): string {
  if (topic.stalled !== null) return t.stalled[topic.stalled.reason];
  if (topic.clock.dispute !== null) return t.clock(topic.clock.dispute);
  if (topic.state === "syncing") return t.catchingUp;
  const headcount = inStepOf(topic.in_step, peers, own);
  return headcount.people > 0 || headcount.hasOwnDevice ? t.inStep(headcount) : "";
}

export function NetworkLine({ attachedTo }: { attachedTo: number | null }) {
  const t = useText();
  const id = useView((store) => store.topic);
  const screen = useView((store) => store.screen);
  const topic = useTopic(id);
  const peers = useMembers((store) => store.everywhere);
  const offlineSince = useMembers((store) => store.offlineSince);
  const mode = useSettings((store) => store.settings.network_mode);
  const { openTab, setOverlay } = useView.getState();
  const own = useOwn()?.pubkey ?? null;
  const { sign, sentence, more, middle } = saidOf(peers, own, topic, offlineSince !== null, t);
  const aside =
    screen === "search"
      ? t.searchNeverLeaves
      : [middle, attachedTo === null ? "" : t.attached(attachedTo)]
          .filter((part) => part !== "")
          .join(t.between);
  return (
    <footer className="network" aria-label={t.networkArea} tabIndex={-1} data-arrows>
      <button
        type="button"
        className="network-left"
        disabled={topic === undefined}
        onClick={() => {
          openTab("connection");
        }}
      >
        <Path kind={sign} />
        <span className="ellipsis">{sentence}</span>
        {more === "" ? null : <span className="network-more">{more}</span>}
      </button>
      {aside === "" ? null : (
        <span className="network-middle ellipsis" title={aside}>
          {aside}
        </span>
      )}
      <span className="grow" />
      <span className="network-mode">{t.modes[mode]}</span>
      <button
        type="button"
        className="network-help"
        onClick={() => {
          setOverlay({ kind: "shortcuts" });
        }}
      >
        <kbd>F1</kbd>
        <span className="network-help-word">{t.shortcuts}</span>
      </button>
      <p className="hidden-text" role="status">
        {sentence} {more}
      </p>
    </footer>
  );
}
