// The private topics of the invented world: members, invites, logs, and what commands do to them.
import { isOn } from "../../domain/mailbox";
import type {
  Access,
  AuthorView,
  DeviceView,
  TicketPreview,
  InviteView,
  LogEntryView,
  MemberView,
  MemberWarning,
  PeerView,
  Role,
  FoundSecret,
  TopicView,
} from "../bindings";
import type { Calls } from "../transport";
import { recordChange } from "./leaving";
import { AYA, KEN, MIKA, MINATO, OWN_DEVICE, PEERS, TOMO } from "./people";
import { made, nextId } from "./posts";
import { fail, topicOf, type World } from "./world";

export type Roster = {
  members: MemberView[];
  warnings?: MemberWarning[];
  left?: AuthorView[];
  lockedOut?: AuthorView[];
  /** In place of what follows from the role. */
  access?: Access;
  invites: InviteView[];
  log: LogEntryView[];
};

const HOMELAB = "kobo homelab";
const SUNDAY = "2026-05-10T12:40:00.000Z";
const REMOVED_AT = "2026-05-12T09:20:00.000Z";
const CHANGED_AT = "2026-05-12T09:20:04.000Z";

const device = (
  peer_id: string,
  last_seen: string | null,
  secret_since: string | null,
): DeviceView => ({
  peer_id,
  since: "2026-03-03T01:00:00.000Z",
  last_seen,
  secret_since,
});

const member = (
  author: AuthorView,
  role: Role,
  since: string,
  ...devices: DeviceView[]
): MemberView => ({ author, role, since, devices });

type What = LogEntryView extends infer Entry
  ? Entry extends LogEntryView
    ? Omit<Entry, "id" | "at" | "by" | "device">
    : never
  : never;

const entry = (by: AuthorView, at: string, what: What, id = nextId()): LogEntryView =>
  ({ id, at, by, device: by.pubkey, ...what }) as LogEntryView;

const idOf = (digit: string) => digit.repeat(64);

function homelab(): Roster {
  const [invite, open] = [nextId(), nextId()];
  const ends = "2026-05-15T00:44:00.000Z";
  const once = { what: "invited", once: true, expires_at: ends } as const;
  return {
    members: [
      member(MIKA, "owner", "2026-03-03T01:00:00.000Z", device(idOf("c"), CHANGED_AT, CHANGED_AT)),
      member(
        AYA,
        "admin",
        "2026-03-04T01:00:00.000Z",
        device(OWN_DEVICE, null, CHANGED_AT),
        device(idOf("b"), CHANGED_AT, "2026-05-12T09:20:07.000Z"),
      ),
      member(
        MINATO,
        "member",
        "2026-03-09T01:00:00.000Z",
        device(idOf("a"), CHANGED_AT, "2026-05-12T09:20:09.000Z"),
      ),
      member(KEN, "member", "2026-04-01T01:00:00.000Z", device(idOf("6"), SUNDAY, null)),
    ],
    invites: [
      {
        id: open,
        by: AYA,
        at: "2026-05-14T00:00:00.000Z",
        once: true,
        expires_at: ends,
        used_by: [],
        label: "for Oma",
        is_closed: false,
      },
      {
        id: invite,
        by: MIKA,
        at: "2026-03-04T00:50:00.000Z",
        once: true,
        expires_at: ends,
        used_by: [AYA],
        label: null,
        is_closed: true,
      },
    ],
    log: [
      entry(MIKA, "2026-03-03T01:00:00.000Z", { what: "founded" }),
      entry(MIKA, "2026-03-03T01:00:00.000Z", { what: "joined", invite: null, is_refused: false }),
      entry(MIKA, "2026-03-04T00:50:00.000Z", once, invite),
      entry(AYA, "2026-03-04T01:00:00.000Z", { what: "joined", invite, is_refused: false }),
      entry(MIKA, "2026-03-04T01:10:00.000Z", { what: "named_admin", member: AYA }),
      entry(MINATO, "2026-03-09T01:00:00.000Z", { what: "joined", invite, is_refused: false }),
      entry(KEN, "2026-04-01T01:00:00.000Z", { what: "joined", invite, is_refused: false }),
      entry(TOMO, "2026-05-02T01:00:00.000Z", { what: "joined", invite, is_refused: false }),
      entry(MIKA, REMOVED_AT, { what: "removed", member: TOMO }),
      entry(MIKA, CHANGED_AT, { what: "new_secret" }),
      entry(AYA, "2026-05-14T00:00:00.000Z", once, open),
    ],
  };
}

const founded = (by: AuthorView): Roster => {
  const at = new Date().toISOString();
  return {
    members: [member(by, "owner", at, device(OWN_DEVICE, null, at))],
    invites: [],
    log: [
      entry(by, at, { what: "founded" }),
      entry(by, at, { what: "joined", invite: null, is_refused: false }),
    ],
  };
};

/** Puts the private topics of the pictures into the world. */
export function addPrivate(world: World): void {
  const add = (name: string, change: Partial<TopicView>) => {
    const topic = topicOf(name, { visibility: "private", standing: "in", ...change });
    world.topics.set(name, topic);
    world.posts.set(name, []);
  };
  add(HOMELAB, { neighbours: world.isOffline ? 0 : 3, posts: 240 });
  add("編集部", { neighbours: world.isOffline ? 0 : 3 });
  add("北村家", { state: "alone" });
  add("boat-share", { standing: "waiting", state: "discovering" });
  world.rosters.set(HOMELAB, homelab());
  world.rosters.set("編集部", homelab());
  world.rosters.set("北村家", founded(world.own));
  const at = (day: number, clock: string) =>
    Date.parse(`2026-05-${String(day).padStart(2, "0")}T${clock}:00+09:00`);
  world.posts.set(HOMELAB, [
    made(
      KEN,
      at(10, "21:32"),
      "On the train from tomorrow, back on Thursday night. The rack is locked, the lights are off.",
    ),
    made(
      TOMO,
      at(12, "17:02"),
      "The old switch is for sale, 24 ports, no fan noise. First come, first served.",
    ),
    made(
      MIKA,
      at(14, "08:12"),
      "The battery of the UPS is back. Readings are under `ups/log`, one an hour.",
    ),
    made(
      MINATO,
      at(14, "08:47"),
      "ありがとうございます。週末に配線を見直すので、土曜の午前は 10 分ほど止まります。",
    ),
    made(world.own, at(14, "09:02"), "Fine with me. I will move the backups to Friday night.", {
      sent: 3,
      held: 3,
    }),
    made(MIKA, at(14, "09:38"), "@Aya Kitamura who has the spare key for the rack?"),
  ]);
}

/** The connected devices of a private topic. */
export function peersIn(roster: Roster): PeerView[] {
  const devices = roster.members.flatMap(({ author, devices: own }) =>
    own.map(({ peer_id }) => ({ author, peer_id })),
  );
  return PEERS.flatMap((peer) => {
    const found = devices.find((one) => one.peer_id === peer.id);
    return found === undefined ? [] : [{ ...peer, author: found.author }];
  });
}

/** Somebody comes by an invite. */
export function enter(world: World, topic: string, author: AuthorView, invite: string): void {
  const roster = rosterOf(world, topic);
  const at = new Date().toISOString();
  roster.members.push(member(author, "member", at, device(author.pubkey, at, at)));
  roster.log.push(entry(author, at, { what: "joined", invite, is_refused: false }));
  const used = roster.invites.find((one) => one.id === invite);
  if (used !== undefined) {
    used.used_by.push(author);
    used.is_closed = used.once;
  }
  world.emit({ topic, type: "member", author, change: "came" });
}

/** The first person comes into the topic that the user has founded. */
export function enterFirst(world: World): void {
  const invite = entry(world.own, SUNDAY, { what: "invited", once: true, expires_at: null });
  rosterOf(world, "北村家").log.push(invite);
  enter(world, "北村家", MIKA, invite.id);
}

function rosterOf(world: World, topic: string): Roster {
  return world.rosters.get(topic) ?? fail("not_private", `${topic} is a public topic`);
}

/** As long as a real one. */
export const TICKET =
  "kukuri1ptgz6jfebzsdoxrlgqnbqrmktsxfvyplp6rftastm23s34kotqcfc5r6vjme2m4rlw3umugdorphvls5bcwfsubusuj2esm4siqykvaxc5kxxsg4n3nhdddkjc7puchs2m6mp427co24p3n7mccqqpno2qjuduhzc7yf3nkvs6u2nrvz7ermczirdk56zynankaqhzyodmkv64bfch7qicxfatwef5yntyo7zg";
const ticketFor = (invite: string) => `${TICKET}${invite.replace(/[^a-f2-7]/g, "")}`;

/** Stands in for the parser of Rust. */
function secretIn(text: string): FoundSecret | null {
  const prefix = /kukuri(owner|device|)1[a-z2-7]{24}/.exec(text.toLowerCase())?.[1];
  if (prefix === undefined) return null;
  return prefix === "" ? "ticket" : prefix === "owner" ? "owner_key" : "pairing";
}

type PrivateCommands =
  | "topic.create"
  | "topic.invite"
  | "save_invite"
  | "ticket.preview"
  | "take_link"
  | "find_secret"
  | "take_dropped"
  | "topic.leave_preview"
  | "topic.accept"
  | "topic.invites"
  | "topic.revoke"
  | "topic.members"
  | "topic.log"
  | "topic.remove"
  | "topic.admin"
  | "topic.key_requests"
  | "topic.all_clear"
  | "topic.end_line"
  | "topic.agree_to_move"
  | "topic.confirm"
  | "topic.remake"
  | "topic.skip"
  | "topic.move_offer"
  | "topic.move"
  | "topic.undo_move"
  | "topic.stay"
  | "rotate_topic_secret";

type Answers = { [K in PrivateCommands]: (args: Calls[K]["args"]) => Calls[K]["result"] };

export function privateAnswers(world: World): Answers {
  const of = (topic: string) => rosterOf(world, topic);
  const write = (topic: string, what: What): LogEntryView => {
    const written = entry(world.own, new Date().toISOString(), what);
    of(topic).log.push(written);
    return written;
  };
  const added = (topic: TopicView): TopicView => {
    world.topics.set(topic.name, topic);
    if (!world.posts.has(topic.name)) world.posts.set(topic.name, []);
    world.emit({ topic: topic.name, type: "topic_joined" });
    return topic;
  };
  const freeName = (name: string): string =>
    [...world.topics.values()].some((one) => one.name === name) ? freeName(`${name}-2`) : name;
  const accessTo = (topic: string): Access => {
    const roster = world.rosters.get(topic);
    if (roster?.access !== undefined) return roster.access;
    const role = roster?.members.find(({ author }) => author.pubkey === world.own.pubkey)?.role;
    if (role === undefined || world.topics.get(topic)?.standing !== "in") return "out";
    return role === "member" ? "member" : "admin";
  };
  const claimsOf = (ticket: string): TicketPreview => {
    if (!ticket.toLowerCase().includes(TICKET))
      fail("ticket", "the ticket is damaged or incomplete");
    const expires_at = "2026-05-15T00:44:00.000Z";
    return { ...world.invitedTo, once: true, expires_at, words: world.safetyWords };
  };
  return {
    "topic.create": ({ name }) => {
      const free = freeName(name);
      world.rosters.set(free, founded(world.own));
      return added(topicOf(free, { visibility: "private", standing: "in", state: "alone" }));
    },
    "topic.invite": ({ topic, once, expires_at: end, label }) => {
      const expires_at = end === null ? null : new Date(end).toISOString();
      const { id, at } = write(topic, { what: "invited", once, expires_at });
      of(topic).invites.push({
        id,
        by: world.own,
        at,
        once,
        expires_at,
        used_by: [],
        label,
        words: world.safetyWords,
        is_closed: false,
      });
      recordChange(world, topic);
      const has_meeting_place = !world.isOffline;
      return {
        ticket: ticketFor(id),
        id,
        once,
        expires_at,
        words: world.safetyWords,
        has_meeting_place,
        is_kept: isOn(world.topics.get(topic)?.mailbox),
      };
    },
    save_invite: () => "~/Downloads/kukuri-kobo-homelab.invite",
    "ticket.preview": ({ ticket }) => claimsOf(ticket),
    find_secret: ({ text }) => secretIn(text),
    take_dropped: () => {
      const text = world.dropped;
      world.dropped = null;
      if (text === null) return null;
      const secret = secretIn(text);
      return { secret, ticket: secret === "ticket" ? text : null };
    },
    "topic.leave_preview": ({ topic }) => {
      const members = world.rosters.get(topic)?.members ?? [];
      const role = members.find(({ author }) => author.pubkey === world.own.pubkey)?.role;
      const others = members.filter(({ author }) => author.pubkey !== world.own.pubkey);
      const isAdmin = role === "owner" || role === "admin";
      return {
        is_owner: role === "owner",
        has_owner_key: role === "owner",
        is_last_admin: isAdmin && others.every((other) => other.role === "member"),
        others: others.length,
      };
    },
    take_link: () => {
      const { link } = world;
      world.link = null;
      return link;
    },
    "topic.accept": ({ ticket }) =>
      added(
        topicOf(freeName(claimsOf(ticket).topic), {
          visibility: "private",
          standing: "waiting",
          state: "discovering",
        }),
      ),
    // Each answer is a copy, as it comes over the bridge.
    "topic.invites": ({ topic, all }) =>
      structuredClone(of(topic).invites.filter((one) => all || !one.is_closed)),
    "topic.revoke": ({ topic, invite }) => {
      for (const one of of(topic).invites) one.is_closed ||= one.id === invite;
      write(topic, { what: "withdrew", invite, is_used: false });
      return null;
    },
    "topic.members": ({ topic }) => ({
      members: structuredClone(world.rosters.get(topic)?.members ?? []),
      warnings: world.rosters.get(topic)?.warnings ?? [],
      left: [...(world.rosters.get(topic)?.left ?? [])],
      locked_out: [...(world.rosters.get(topic)?.lockedOut ?? [])],
      access: accessTo(topic),
    }),
    "topic.log": ({ topic }) => ({ log: structuredClone(of(topic).log) }),
    "topic.remove": ({ topic, person }) => {
      const roster = of(topic);
      const left = roster.left ?? [];
      const gone = [...roster.members.map(({ author }) => author), ...left].find(
        (one) => one.pubkey === person,
      );
      if (gone === undefined) fail("not_found", "this person is not in the topic");
      roster.members = roster.members.filter((one) => one.author !== gone);
      roster.left = left.filter((one) => one !== gone);
      roster.lockedOut = (roster.lockedOut ?? []).filter((one) => one !== gone);
      for (const one of roster.invites) one.is_closed = true;
      write(topic, { what: "removed", member: gone });
      recordChange(world, topic);
      const { at } = write(topic, { what: "new_secret" });
      const connected = peersIn(roster).map((peer) => peer.id);
      for (const one of roster.members.flatMap((other) => other.devices)) {
        const has = one.peer_id === OWN_DEVICE || connected.includes(one.peer_id);
        one.secret_since = has ? at : null;
      }
      world.emit({ topic, type: "member", author: gone, change: "went" });
      return null;
    },
    "topic.key_requests": () => [],
    "topic.all_clear": ({ code }) => {
      const disputes = world.checklist.disputes ?? [];
      if (!disputes.some((one) => one.code === code)) fail("not_found", "no warning has that code");
      world.checklist.disputes = disputes.filter((one) => one.code !== code);
      return null;
    },
    "topic.end_line": () => null,
    "topic.agree_to_move": () => null,
    "topic.confirm": () => null,
    "topic.remake": () => fail("refused", "the mock makes no topic anew"),
    "topic.skip": () => fail("not_found", "the topic was not made anew"),
    "topic.move_offer": () => fail("not_found", "the topic was not made anew"),
    "topic.move": () => fail("not_found", "the topic was not made anew"),
    "topic.undo_move": () => fail("not_found", "the topic was not made anew"),
    "topic.stay": () => fail("not_found", "the topic was not made anew"),
    "topic.admin": ({ topic, person }) => {
      const meant = of(topic).members.find((one) => one.author.pubkey === person);
      if (meant === undefined) fail("not_found", "this person is not in the topic");
      meant.role = "admin";
      write(topic, { what: "named_admin", member: meant.author });
      return null;
    },
    rotate_topic_secret: ({ topic }) => {
      write(topic, { what: "new_secret" });
      return null;
    },
  };
}
