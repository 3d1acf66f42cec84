// Talks and requests of the invented world.
import type { RequestView, TopicView } from "../bindings";
import type { Calls } from "../transport";
import { HENRIK, LEA, OTHERS, REN } from "./people";
import { fail, topicOf, type World } from "./world";
import { topicId } from "./ids";

type TalkCommands =
  "talk" | "talk.seen" | "request.list" | "request.sent" | "request.accept" | "request.decline";

type Answers = { [K in TalkCommands]: (args: Calls[K]["args"]) => Calls[K]["result"] };

const idOf = (digit: string) => digit.repeat(64);

const AT = "2026-05-14T00:44:00.000Z";
const ENDS = "2026-05-28T00:44:00.000Z";

/** Somebody whom one knows, and a stranger. */
export const REQUESTS: readonly RequestView[] = [
  {
    id: idOf("1"),
    by: HENRIK,
    topic: "mesh-lab",
    topic_id: topicId("mesh-lab"),
    invited_to: null,
    at: AT,
    expires_at: ENDS,
    is_known: true,
    anew_words: null,
  },
  {
    id: idOf("2"),
    by: REN,
    topic: "global",
    topic_id: topicId("global"),
    invited_to: "den",
    at: AT,
    expires_at: ENDS,
    is_known: false,
    anew_words: null,
  },
];

/** Somebody with whom one has a talk already asks for another. */
export const ANEW: RequestView = {
  id: idOf("3"),
  by: LEA,
  topic: "mesh-lab",
  topic_id: topicId("mesh-lab"),
  invited_to: null,
  at: AT,
  expires_at: ENDS,
  is_known: true,
  anew_words: "orchard velvet canyon ladder mint",
};

export function talkAnswers(world: World): Answers {
  const added = (topic: TopicView): TopicView => {
    const known = world.topics.get(topic.name);
    if (known !== undefined) return known;
    world.topics.set(topic.name, topic);
    world.emit({ topic: topic.name, type: "topic_joined" });
    return topic;
  };
  const talk = (pubkey: string, has_come: boolean): TopicView => {
    const person = OTHERS.find((one) => one.pubkey === pubkey);
    if (person === undefined) return fail("not_found", "you share no topic with this person");
    return added(
      topicOf(`@${(person.name ?? "somebody").toLowerCase()}`, {
        visibility: "private",
        standing: "in",
        state: has_come ? "joined" : "alone",
        neighbours: has_come ? 1 : 0,
        talk: { with: person, has_come, is_over: false, words: null },
      }),
    );
  };
  const answered = (id: string): RequestView => {
    const request = world.requests.find((one) => one.id === id);
    world.requests = world.requests.filter((one) => one.id !== id);
    return request ?? fail("not_found", "there is no such request, or it has ended");
  };
  return {
    talk: ({ person }) => {
      const request = world.requests.find(
        (one) => one.by.pubkey === person && one.invited_to === null,
      );
      if (request !== undefined) answered(request.id);
      return talk(person, request !== undefined);
    },
    "talk.seen": () => null,
    "request.sent": () => [],
    "request.list": () => world.requests.filter((one) => !world.muted.has(one.by.pubkey)),
    "request.accept": ({ id }) => {
      const { by, invited_to } = answered(id);
      if (invited_to === null) return talk(by.pubkey, true);
      return added(topicOf(invited_to, { visibility: "private", standing: "waiting" }));
    },
    "request.decline": ({ id }) => {
      answered(id);
      return null;
    },
  };
}
