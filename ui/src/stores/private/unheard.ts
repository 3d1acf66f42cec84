// The private topics in which no other member has heard of this device's latest removal, invite or
// leave. Tells the user when one has.
import { create } from "zustand";
import { isolated, titleOf } from "../../domain/names";
import * as ipc from "../../ipc";
import type { HeardView, TopicView } from "../../ipc/bindings";
import { leftTopic } from "../topics/left";
import { useToasts } from "../app/toasts";
import { useTopics } from "../topics/topics";
import { useView } from "../app/view";
import { JOINS, MEMBERS, PEERS, standingQuery, type Followed } from "../app/queries";

type UnheardStore = Followed & {
  topics: readonly HeardView[];
  /** Those in which this device has let somebody in. The user has made no change there, and is told of none. */
  admittedIn: readonly string[];
  /** Adds a topic at once, so that the user is told even if a member hears before the next refresh. */
  watch: (view: HeardView) => void;
};

export const useUnheard = create<UnheardStore>((set, get) => ({
  topics: [],
  admittedIn: [],
  ...standingQuery(ipc.unheard, {
    start: "later",
    on: [...PEERS, ...MEMBERS, ...JOINS],
    show: (topics) => {
      const gone = get().topics.filter(
        (old) => !topics.some((one) => one.topic_id === old.topic_id),
      );
      const { admittedIn } = get();
      set({
        topics,
        admittedIn: topics
          .map((one) => one.topic_id)
          .filter((id) => admittedIn.includes(id) || hasAdmitted(id)),
      });
      // The node cannot tell about an erased topic.
      void Promise.allSettled(
        gone.filter((one) => !admittedIn.includes(one.topic_id)).map(announce),
      );
    },
  }),
  watch: (view) => {
    set({ topics: [...get().topics.filter((one) => one.topic_id !== view.topic_id), view] });
  },
}));

const hasAdmitted = (id: string): boolean =>
  useTopics
    .getState()
    .topics.some((one) => one.id === id && (one.invite_news?.admitted.length ?? 0) > 0);

/** The user makes no change in a talk. The checklist tells of a device that was removed from one. */
const isTalk = (joined: readonly TopicView[], id: string): boolean =>
  joined.some((topic) => topic.id === id && topic.talk !== undefined);

/** The topics of which the window reminds the user. */
export function useReminded(): readonly HeardView[] {
  const joined = useTopics((store) => store.topics);
  return useUnheard((store) => store.topics).filter((one) => !isTalk(joined, one.topic_id));
}

/** A topic also drops off the list when nobody is left who could hear, so this asks again. */
async function announce({ topic, topic_id }: HeardView): Promise<void> {
  const joined = useTopics.getState().topics;
  if (isTalk(joined, topic_id) || !(await ipc.heard(topic_id)).heard) return;
  const { overlay } = useView.getState();
  const isShown = overlay?.kind === "invite" || overlay?.kind === "removed";
  if (isShown && overlay.topic === topic_id) return;
  const view = joined.find(({ id }) => id === topic_id) ?? leftTopic(topic_id);
  useToasts.getState().show({
    kind: "done",
    text: (t) => t.private.heard.doneIn(isolated(view === undefined ? topic : titleOf(view))),
    key: `heard ${topic_id}`,
  });
}
