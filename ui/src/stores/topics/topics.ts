// The joined topics and their counts. Asked again at most once a second, however much happens.
import { replaceEqualDeep } from "@tanstack/react-query";
import { create } from "zustand";
import { isMember } from "../../domain/groups";
import { titleOf } from "../../domain/names";
import { unreadAfterMark } from "../../domain/unread";
import * as ipc from "../../ipc";
import type { AppError, AuthorView, NodeEvent, TopicId, TopicView } from "../../ipc/bindings";
import { rememberInviter } from "../private/inviters";
import { readInTopic } from "../posts/inbox";
import { useLeft, useLeftTopic } from "./left";
import { forgetReadMentions, useMentions } from "../posts/mentions";
import { arranged, useArrangement } from "./arrangement";
import { useUnheard } from "../private/unheard";
import { JOINS, MEMBERS, PEERS, standingQuery, type Followed } from "../app/queries";

type TopicsStore = Followed & {
  topics: readonly TopicView[];
  isLoaded: boolean;
  /** The times that order the list while it is held; null while it follows new posts. */
  heldTimes: ReadonlyMap<TopicId, number> | null;
  /** Keeps new posts from reordering the list, or ends that. */
  holdOrder: (isHeld: boolean) => void;
  set: (topics: readonly TopicView[]) => void;
  /** Joins by name. Only `isPublic` joins the public topic of a name that could mean a private one. */
  join: (name: string, isPublic: boolean) => Promise<TopicView | AppError>;
  joinByLink: (link: string, isPublic: boolean) => Promise<TopicView | AppError>;
  /** Follows the founder with this key in a public topic, or nobody. */
  setFounder: (id: TopicId, founder: string | null) => Promise<TopicView | AppError>;
  /** Makes the user the founder of a public topic. After a failure, the same call repeats all steps. */
  foundCommunity: (id: TopicId, founding: ipc.Founding) => Promise<TopicView | AppError>;
  /** Founds a private topic. */
  create: (name: string) => Promise<TopicView | AppError>;
  /** Asks the members of a private topic to let this device in. */
  accept: (ticket: string, inviter: AuthorView) => Promise<TopicView | AppError>;
  /** Gives a topic a name for the user alone. Null removes it. */
  rename: (id: TopicId, name: string | null) => Promise<TopicView | AppError>;
  /** Joins a private topic again with its owner key. */
  returnAsOwner: (id: TopicId) => Promise<TopicView | AppError>;
  /** Moves to this topic from the one that it replaces. */
  move: (id: TopicId) => Promise<TopicView | AppError>;
  /** Undoes the move to this topic, and returns the old one. */
  undoMove: (id: TopicId) => Promise<TopicView | AppError>;
  /** Declines a move, and returns the old topic. */
  stay: (id: TopicId) => Promise<TopicView | AppError>;
  leave: (id: TopicId) => Promise<AppError | null>;
  /** Deletes all that this device holds of a private topic that it is not in. */
  erase: (id: TopicId) => Promise<AppError | null>;
  /** Shows at once that the topic is read to its end. Its late posts stay unread. */
  read: (id: TopicId) => void;
};

const lastPostTimes = (topics: readonly TopicView[]): ReadonlyMap<TopicId, number> =>
  new Map(topics.map(({ id, last_post_at: at }) => [id, at === null ? 0 : Date.parse(at)]));

const sorted = (topics: readonly TopicView[]): TopicView[] =>
  arranged(
    topics,
    useArrangement.getState(),
    useTopics.getState().heldTimes ?? lastPostTimes(topics),
  );

/** Leaves out the frequent events about posts and files that the list does not show. */
function mayChangeList(event: NodeEvent): boolean {
  const topic = useTopics.getState().topics.find(({ id }) => id === event.topic_id);
  const last = topic?.last_post;
  if (event.type === "file") return last?.files?.some(({ id }) => id === event.file.id) === true;
  if (event.type !== "post_state") return true;
  return (
    last?.delivery !== undefined || last?.event.id === event.id || topic?.dated_ahead !== undefined
  );
}

export const useTopics = create<TopicsStore>((set, get) => {
  const { load, refresh } = standingQuery(ipc.topics, {
    start: "later",
    on: [
      ...(["post", "post_changed", "post_state", "file", "read", "profile", "community"] as const),
      ...(["state", "sync", "storage", "unknown_to"] as const),
      // A view says whether it is marked as unread, and has the lines of a talk that has not opened.
      ...(["preferences", "inbox", "names"] as const),
      ...PEERS,
      ...MEMBERS,
      ...JOINS,
    ],
    when: mayChangeList,
    show: (topics) => get().set(topics),
  });
  const added = async (add: () => Promise<TopicView>): Promise<TopicView | AppError> => {
    try {
      const topic = await add();
      const before = get().topics.find(({ id }) => id === topic.id);
      const others = get().topics.filter((other) => other !== before);
      // Only the list of all topics has the last post.
      const last = before?.last_post === undefined ? {} : { last_post: before.last_post };
      set({ topics: sorted([...others, { ...topic, ...last }]) });
      return topic;
    } catch (thrown) {
      return ipc.errorOf(thrown);
    }
  };
  /** The answer to an offer changes both topics. */
  const answered = (answer: () => Promise<TopicView>) =>
    added(async () => {
      const topic = await answer();
      await Promise.all([load(), useLeft.getState().load()]);
      return topic;
    });
  const dropped = async (id: TopicId, drop: () => Promise<unknown>): Promise<AppError | null> => {
    try {
      await drop();
    } catch (thrown) {
      return ipc.errorOf(thrown);
    }
    set({ topics: get().topics.filter((topic) => topic.id !== id) });
    void useLeft.getState().load();
    useUnheard.getState().refresh();
    return null;
  };
  return {
    topics: [],
    isLoaded: false,
    heldTimes: null,
    holdOrder: (isHeld) => {
      const { topics, heldTimes } = get();
      if (isHeld === (heldTimes !== null)) return;
      set({ heldTimes: isHeld ? lastPostTimes(topics) : null });
      if (!isHeld) set({ topics: replaceEqualDeep(topics, sorted(topics)) });
    },
    set: (told) => {
      const { topics: before, isLoaded } = get();
      const topics = replaceEqualDeep(before, sorted(told));
      if (topics !== before || !isLoaded) set({ topics, isLoaded: true });
      // Read on another device, or in a terminal. An answer from before a post came says nothing about it.
      for (const { id, unread } of before) {
        const left = told.find((topic) => topic.id === id)?.unread ?? unread;
        if (left >= unread) continue;
        if (left === 0) useMentions.getState().read(id);
        else void forgetReadMentions(id);
      }
    },
    load,
    refresh,
    join: (name, isPublic) => added(() => ipc.joinTopic(name, isPublic)),
    joinByLink: (link, isPublic) => added(() => ipc.joinByLink(link, isPublic)),
    setFounder: (id, founder) => added(() => ipc.setFounder(id, founder)),
    foundCommunity: async (id, founding) => {
      const founded = await added(() => ipc.foundCommunity(id, founding));
      // The user may be the founder although a later step has failed.
      if ("code" in founded) refresh();
      return founded;
    },
    create: (name) => added(() => ipc.createPrivateTopic(name)),
    accept: (ticket, inviter) =>
      added(async () => {
        const topic = await ipc.acceptInvite(ticket);
        rememberInviter(topic.id, inviter);
        return topic;
      }),
    rename: (id, name) => added(() => ipc.setTopicNickname(id, name)),
    returnAsOwner: (id) =>
      added(async () => {
        const topic = await ipc.returnAsOwner(id);
        await useLeft.getState().load();
        return topic;
      }),
    move: (id) => answered(() => ipc.moveToTopic(id)),
    undoMove: (id) => answered(() => ipc.undoMove(id)),
    stay: (id) => answered(() => ipc.stayInTopic(id)),
    leave: (id) => dropped(id, () => ipc.leaveTopic(id)),
    erase: (id) => dropped(id, () => ipc.eraseTopic(id)),
    read: (id) => {
      useMentions.getState().read(id);
      const known = get().topics.find((topic) => topic.id === id);
      const late = known?.late ?? 0;
      // Beside late posts, only the node knows which items of the inbox are read.
      if (late === 0) readInTopic(id);
      if (unreadAfterMark(known) === 0) return;
      set({
        topics: get().topics.map((topic) => (topic === known ? { ...topic, unread: late } : topic)),
      });
    },
  };
});

useArrangement.subscribe(() => {
  useTopics.setState(({ topics }) => ({ topics: sorted(topics) }));
});

/** A topic that is joined, or was left. */
export function useTopic(id: TopicId | null): TopicView | undefined {
  const joined = useTopics((store) => store.topics.find((topic) => topic.id === id));
  const left = useLeftTopic(id);
  return joined ?? left;
}

/** Whether it is a private topic that this device has left or is not in, or that its owner has recreated. */
export function useIsReadOnly(id: TopicId): boolean {
  const isClosed = useTopics(({ topics }) => {
    const topic = topics.find((one) => one.id === id);
    return topic?.visibility === "private" && (!isMember(topic) || topic.replaced !== undefined);
  });
  return useLeftTopic(id) !== undefined || isClosed;
}

/** The name of such a topic, for display. Empty for any other id. */
export function useTopicName(id: TopicId | null): string {
  const joined = useTopics(({ topics }) => {
    const topic = topics.find((one) => one.id === id);
    return topic === undefined ? undefined : titleOf(topic);
  });
  const left = useLeftTopic(id);
  return joined ?? (left === undefined ? "" : titleOf(left));
}

/** Turns the name of a topic into its title. A topic that is not joined keeps its name. */
export function useTitles(): (name: string) => string {
  const topics = useTopics((store) => store.topics);
  return (name) => {
    const topic = topics.find((one) => one.name === name);
    return topic === undefined ? name : titleOf(topic);
  };
}
