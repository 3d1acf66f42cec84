// Who is here, what waits and what to do. How kukuri looks for people is behind "Details".
import { useState } from "react";
import { RefreshCw } from "lucide-react";
import { Button, FoldButton } from "../../components/Button";
import { ErrorNotice, Notice } from "../../components/Notice";
import { markOf } from "../../domain/delivery";
import { headcountOf, type Headcount } from "../../domain/headcount";
import { lanesOf, tookOf } from "../../domain/lanes";
import { isolated, nameOf, shortId } from "../../domain/names";
import { sizeOf } from "../../domain/files";
import { duration, seconds, shortDay } from "../../domain/time";
import { useLanguage, useText, type Text } from "../../i18n";
import type { ClockView, ExplainView, PeerView, TopicView } from "../../ipc/bindings";
import { useConnection } from "../../stores/topics/connection";
import { useOwn } from "../../stores/app/app";
import { useMembers } from "../../stores/people/members";
import { useConnected } from "../../stores/people/presence";
import { useRosterOf } from "../../stores/private/roster";
import { CauseNotice } from "./CauseNotice";
import { DeviceList } from "./DeviceList";
import { AttemptsTable, LaneList } from "./LaneList";
import { LimitNotice } from "./LimitNotice";
import { MailboxLink } from "../mailbox/Offer";
import { useExplain } from "./useExplain";
import { useWaiting } from "../shell/UnsentPreview";

export function ConnectionView({ topic }: { topic: TopicView }) {
  const t = useText();
  const { error: notLooked, isLooking, lookAgain } = useConnection();
  const { value: explain, error: unread, at } = useExplain(topic.id);
  const error = unread ?? notLooked;
  const everywhere = useMembers((store) => store.everywhere);
  const [hasDetails, setDetails] = useState(false);
  const unsent = useWaiting(topic);
  const axis = explain && lanesOf(explain, at);
  const isAlone = explain === null || explain.peers.length === 0;
  const isCutOff = explain?.diagnosis?.cause === "no_network";
  const own = useOwn()?.pubkey ?? null;
  const near = headcountOf(explain?.peers ?? [], own);
  // In a private topic, members count who are not this device's neighbours.
  const online = useConnected();
  const members = useRosterOf(topic.id)?.members ?? [];
  const onlineMembers = members.filter(({ author }) => online.has(author.pubkey)).length;
  const elsewhere = headcountOf(everywhere, own);
  const hasOthers = members.length > 1;
  return (
    <section className="connection" data-fields aria-label={t.connection}>
      <div className="connection-page">
        <div className="connection-head">
          <div className="grow">
            <h2 className="display">
              {/* Without the node's answer, nothing is known about the others. */}
              {explain === null
                ? t.connection
                : isCutOff
                  ? t.connectionView.noNetwork
                  : isAlone
                    ? hasOthers
                      ? t.frame.nobodyOnline
                      : t.alone
                    : t.connectedHere({ ...near, people: Math.max(near.people, onlineMembers) })}
            </h2>
            <p className="connection-sentence" role="status">
              {isCutOff
                ? t.connectionView.noNetworkText
                : unsent !== undefined
                  ? t.connectionView.lastMessageUnsent
                  : explain && whatWaits(topic, t)}
            </p>
          </div>
          <Button
            icon={<RefreshCw size={14} strokeWidth={2} aria-hidden="true" />}
            aria-busy={isLooking}
            onClick={() => void lookAgain()}
          >
            {isLooking ? t.lookingAgain : t.lookAgain}
          </Button>
        </div>
        {error === null ? null : <ErrorNotice error={error} />}
        <Clock clock={(explain?.topic ?? topic).clock} />
        <LimitNotice topic={topic} />
        {explain !== null ? (
          <CauseNotice explain={explain}>
            {hasOthers && isAlone ? <MailboxLink topic={topic} /> : null}
          </CauseNotice>
        ) : null}
        {explain !== null ? (
          <DeviceList topic={explain.topic} peers={explain.peers} hasDetails={hasDetails} />
        ) : null}
        {axis === null || explain === null ? null : (
          <div className="folded">
            <FoldButton
              isOpen={hasDetails}
              onToggle={setDetails}
              words={[t.messages.details.title, t.messages.details.title]}
            />
            {hasDetails ? <Lanes {...{ axis, isAlone, explain, elsewhere }} /> : null}
          </div>
        )}
        <Kept topic={explain?.topic ?? topic} />
      </div>
    </section>
  );
}

/** What has yet to come here, or else where the user's last message is. */
function whatWaits({ flow, last_post }: TopicView, { connectionView: c }: Text): string {
  if (flow.missing > 0) return c.fetching(flow.missing);
  const delivery = last_post?.deleted_at === null ? last_post.delivery : undefined;
  return delivery === undefined ? "" : c.lastMessage[markOf(delivery)];
}

/** What speaks against this device's clock. */
function Clock({ clock }: { clock: ClockView }) {
  const t = useText();
  if (clock.dispute !== null) return <Notice kind="warn">{t.clock(clock.dispute)}</Notice>;
  if (clock.members > 0 || clock.is_synchronised !== false) return null;
  return <Notice kind="info">{t.clockUnknown}</Notice>;
}

/** How much room the topic takes on this device, and since when all of it is here. */
function Kept({ topic }: { topic: TopicView }) {
  const t = useText();
  const language = useLanguage();
  const ceiling = topic.ceiling_bytes;
  // Spared posts, entries and profiles do not count towards the ceiling.
  const uncounted = ceiling === null ? 0 : topic.spared_bytes + topic.current_bytes;
  const recent = topic.stored_bytes - uncounted;
  const stored = sizeOf(recent);
  const keptFrom = topic.spared_bytes > 0 ? t.keptSomeFrom : t.keptFrom;
  const since = topic.complete_since;
  return (
    <section className="kept">
      <h3>{t.keptHere}</h3>
      <p>
        {ceiling === null ? t.keptUnbounded(stored) : t.keptOf(stored, sizeOf(ceiling))}
        {language === "ja" ? "" : " "}
        {since !== null
          ? keptFrom(shortDay(Date.parse(since), Date.now(), language))
          : ceiling === null
            ? t.keptAllUnbounded
            : t.keptAll}
      </p>
      {ceiling !== null && recent > ceiling ? <p>{t.keptAbove}</p> : null}
      {uncounted > 0 ? <p>{t.keptBeside(sizeOf(uncounted))}</p> : null}
    </section>
  );
}

type LanesProps = {
  axis: ReturnType<typeof lanesOf>;
  isAlone: boolean;
  explain: ExplainView;
  elsewhere: Headcount;
};

function Lanes({ axis, isAlone, explain, elsewhere }: LanesProps) {
  const t = useText();
  const ways = axis.lanes.filter((lane) => lane.isOn).length;
  return (
    <>
      <p className="help">
        {isAlone ? aloneSentence(ways, axis.nowMs, elsewhere, t) : firstSentence(explain, t)}
      </p>
      <LaneList axis={axis} isAlone={isAlone} />
      <AttemptsTable attempts={explain.attempts} peers={explain.peers} />
    </>
  );
}

function aloneSentence(ways: number, nowMs: number, elsewhere: Headcount, t: Text): string {
  const works =
    elsewhere.people > 0 || elsewhere.hasOwnDevice
      ? t.yourConnectionWorks(elsewhere)
      : t.nobodyAnywhere;
  if (ways === 0) return t.allWaysOff;
  const time = nowMs < 90_000 ? seconds(nowMs) : `${String(Math.round(nowMs / 60_000))} min`;
  return `${works}${works.endsWith("。") ? "" : " "}${t.lookedFor(time, ways)}`;
}

function firstSentence(explain: ExplainView, t: Text): string {
  const first = explain.peers.reduce<PeerView | null>(
    (best, peer) => (best === null || peer.found_after_ms < best.found_after_ms ? peer : best),
    null,
  );
  if (first === null) return "";
  const name = isolated(first.author ? nameOf(first.author) : shortId(first.id));
  const took = tookOf(explain.attempts, first.id);
  return t.firstFound(name, t.ways[first.found_by], took === null ? null : duration(took));
}
