// Whether people are online, in words.
import { isMember } from "../../domain/groups";
import { headcountOf } from "../../domain/headcount";
import { isNotes, isolated, nameOf } from "../../domain/names";
import { moment } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import type { ConnectionState, TalkView, TopicView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { useIsPhone } from "../../stores/app/device";
import { useMembers } from "../../stores/people/members";
import {
  useKnowsPresence,
  useLastSeen,
  useOnline,
  useWhereabouts,
} from "../../stores/people/presence";
import { useRosterOf } from "../../stores/private/roster";
import { useToday } from "./useToday";

/** More people than these are a number. */
const NAMED_MAX = 3;

const SEARCHING: readonly (ConnectionState | null)[] = ["starting", "discovering", "connecting"];

/** "online", "away", or "offline since 14:10". */
export function Whereabouts({ pubkey }: { pubkey: string }) {
  const p = useText().frame;
  const language = useLanguage();
  const today = useToday();
  const where = useWhereabouts(pubkey);
  const lastSeen = useLastSeen(pubkey);
  if (!useKnowsPresence()) return null;
  if (where !== "offline") return p[where];
  return p.offline(lastSeen === null ? null : moment(lastSeen, today, language));
}

/** Who else is online in the topic on screen. Nothing until the node has answered. */
export function WhoIsOnline({ topic }: { topic: TopicView }) {
  if (topic.visibility === "public") return <InPublic topic={topic} />;
  if (topic.talk !== undefined) return <InTalk topic={topic} talk={topic.talk} />;
  return <InPrivate topic={topic} />;
}

/** The node knows whether somebody is online only while both are in the talk. */
function InTalk({ topic, talk }: { topic: TopicView; talk: TalkView }) {
  const t = useText();
  if (talk.has_lost_device === true && isMember(topic)) return t.inbox.waitsForDevice;
  if (talk.is_over || !isMember(topic)) return t.frame.talkEnded;
  if (isNotes(topic)) return t.messages.notes.readers;
  if (talk.has_come === false) return t.frame.notOpened;
  return <Whereabouts pubkey={talk.with.pubkey} />;
}

function InPublic({ topic }: { topic: TopicView }) {
  const p = useText().frame;
  const own = useOwn()?.pubkey ?? null;
  const peers = useMembers((store) => (store.hereIn === topic.id ? store.here : null));
  if (peers === null) return null;
  const { people } = headcountOf(peers, own);
  if (people > 0) return p.manyOnline(people);
  return SEARCHING.includes(topic.state) ? p.searching : p.nobodyOnline;
}

function InPrivate({ topic }: { topic: TopicView }) {
  const t = useText();
  const p = t.frame;
  const online = useOnline();
  const members = useRosterOf(topic.id)?.members;
  const isKnown = useKnowsPresence();
  const isPhone = useIsPhone();
  if (!isKnown || !isMember(topic)) return p.privateTopic(null);
  if (members === undefined) return null;
  const names = members
    .filter(({ author }) => online.has(author.pubkey))
    .map(({ author }) => isolated(nameOf(author)));
  if (isPhone) return t.phone.headcount(members.length, names.length);
  if (names.length === 0) return p.nobodyOnline;
  return names.length > NAMED_MAX ? p.manyOnline(names.length) : p.areOnline(names);
}
