// Topics that were left in the invented world, and whether the members have heard of a change.
import type { HeardView } from "../bindings";
import type { Calls } from "../transport";
import { topicId } from "./ids";
import { made } from "./posts";
import { KEN, MIKA } from "./people";
import { fail, topicOf, type World } from "./world";

type LeavingCommands =
  | "topic.leave"
  | "topic.left"
  | "topic.erase"
  | "topic.return"
  | "topic.return_alone"
  | "topic.heard"
  | "topic.undelivered"
  | "topic.unheard";

type Answers = { [K in LeavingCommands]: (args: Calls[K]["args"]) => Calls[K]["result"] };

const membersOf = (world: World, topic: string) => world.rosters.get(topic)?.members ?? [];

const hasOthers = (world: World, topic: string) =>
  membersOf(world, topic).some(({ author }) => author.pubkey !== world.own.pubkey);

/** A change in a topic without a connected member waits to be heard. */
export function recordChange(world: World, topic: string): void {
  if (world.topics.get(topic)?.neighbours === 0) world.unheard.set(topic, null);
}

/** A topic of the user's that she has left, and of which nobody has heard. */
export function addLeft(world: World): void {
  const name = "book club";
  const at = (clock: string) => Date.parse(`2026-05-13T${clock}:00+09:00`);
  const member = { since: "2026-03-03T01:00:00.000Z", devices: [] };
  world.left.set(name, topicOf(name, { visibility: "private", standing: "left", state: null }));
  world.rosters.set(name, {
    members: [
      { ...member, author: world.own, role: "owner" },
      { ...member, author: KEN, role: "member" },
    ],
    invites: [],
    log: [],
  });
  world.posts.set(name, [
    made(MIKA, at("19:02"), "Chapter nine by Thursday, then?"),
    made(KEN, at("19:10"), "I will bring the second volume."),
  ]);
  world.unheard.set(name, null);
}

export function leavingAnswers(world: World): Answers {
  const known = (topic: string) =>
    world.topics.get(topic) ?? world.left.get(topic) ?? fail("not_joined", `no topic ${topic}`);
  const isOwner = (topic: string) =>
    membersOf(world, topic).some(
      ({ author, role }) => role === "owner" && author.pubkey === world.own.pubkey,
    );
  const heardIn = (topic: string): HeardView => ({
    topic: known(topic).name,
    topic_id: topicId(topic),
    heard: hasOthers(world, topic) && !world.unheard.has(topic),
    has_others: hasOthers(world, topic),
    own_device: world.unheard.get(topic) ?? null,
  });
  return {
    "topic.leave": ({ topic }) => {
      const view = world.topics.get(topic) ?? fail("not_joined", `not in the topic ${topic}`);
      if (view.visibility === "private") {
        recordChange(world, topic);
        world.left.set(topic, { ...view, standing: "left" });
      }
      world.topics.delete(topic);
      world.emit({ topic, type: "topic_left" });
      return true;
    },
    "topic.left": () =>
      [...world.left].map(([key, { id, name, talk }]) => ({
        id,
        name,
        has_owner_key: isOwner(key) || talk !== undefined,
        is_talk: talk !== undefined,
      })),
    "topic.erase": ({ topic }) => {
      const isLeftPublic = world.posts.has(topic) && !world.topics.has(topic);
      if (!isLeftPublic && known(topic).standing === "in") fail("refused", "you are in this topic");
      for (const all of [world.topics, world.left, world.posts, world.rosters, world.unheard]) {
        all.delete(topic);
      }
      return null;
    },
    "topic.return": ({ topic }) => {
      if (!isOwner(topic)) fail("refused", "the owner key is not on this device");
      const view = { ...known(topic), standing: "in", state: "alone" } as const;
      world.left.delete(topic);
      world.topics.set(topic, view);
      world.checklist.lines = world.checklist.lines.map((line) =>
        line.topic_id === view.id ? { ...line, cure: { what: "keep_running" } } : line,
      );
      world.emit({ topic, type: "topic_joined" });
      return view;
    },
    "topic.return_alone": ({ topic }) => {
      if (!isOwner(topic)) fail("refused", "the owner key is not on this device");
      const roster = world.rosters.get(topic);
      if (roster?.warnings !== undefined) {
        roster.warnings = roster.warnings.filter(({ what }) => what !== "return_waits");
      }
      return null;
    },
    "topic.heard": ({ topic }) => heardIn(topic),
    "topic.undelivered": () => world.undelivered,
    "topic.unheard": () => [...world.unheard.keys()].map(heardIn).filter((one) => one.has_others),
  };
}
