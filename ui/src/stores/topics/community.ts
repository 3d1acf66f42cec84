// The communities of the topics in which the user follows a founder, and what the inbox says of them.
import { create } from "zustand";
import { isolated, titleOf } from "../../domain/names";
import * as ipc from "../../ipc";
import type {
  CircleRole,
  CommunityNews,
  CommunityView,
  TopicId,
  TopicView,
} from "../../ipc/bindings";
import { useToasts } from "../app/toasts";
import { useTopics } from "./topics";
import { useView } from "../app/view";
import { standingQuery, type EventKind } from "../app/queries";
import { publishEvents } from "../app/news";

type CommunityStore = {
  byTopic: Readonly<Record<TopicId, CommunityView | undefined>>;
  news: readonly CommunityNews[];
};

export const useCommunities = create<CommunityStore>(() => ({ byTopic: {}, news: [] }));

export const useCommunity = (topic: TopicId | null): CommunityView | undefined =>
  useCommunities(({ byTopic }) => byTopic[topic ?? ""]);

/** The events after which roles or newcomers may have changed. */
export const ROLES: EventKind[] = ["community", "newcomers"];

async function read() {
  const followed = useTopics.getState().topics.filter(({ founder }) => founder !== undefined);
  const { byTopic } = useCommunities.getState();
  // A topic may have been left just now, which must not keep the others back.
  const one = async ({ id }: TopicView) =>
    [id, (await ipc.community(id).catch(() => byTopic[id])) ?? undefined] as const;
  return Object.fromEntries(await Promise.all(followed.map(one)));
}

standingQuery(read, {
  start: "first",
  // The panel shows the names of hosts.
  on: [...ROLES, "inbox", "profile"],
  show: (byTopic) => {
    const before = useCommunities.getState().byTopic;
    useCommunities.setState({ byTopic });
    for (const [topic, now] of Object.entries(byTopic)) {
      const old = before[topic];
      if (now === undefined || old?.founder.pubkey !== now.founder.pubkey) continue;
      if (old.role !== now.role) tellRole(topic, old.role, now.role);
    }
  },
});

standingQuery(ipc.communityNews, {
  start: "later",
  on: [...ROLES, "inbox"],
  show: (news) => useCommunities.setState({ news }),
});

/** Reads a community again after the user has changed it, as the node's event would. */
export function refreshCommunity(topic_id: TopicId, hasOtherPosts: boolean): void {
  publishEvents([{ type: hasOtherPosts ? "community" : "newcomers", topic: null, topic_id }]);
}

function tellRole(topic: TopicId, before: CircleRole, role: CircleRole): void {
  const view = useTopics.getState().topics.find(({ id }) => id === topic);
  if (view === undefined) return;
  const isWelcome = role === "member" && before !== "host" && useView.getState().topic === topic;
  useToasts.getState().show({
    kind: "done",
    key: `role ${topic}`,
    text: ({ community: c }) =>
      isWelcome ? c.welcomedYou : c.became[role](isolated(titleOf(view))),
  });
}

/** Marks these items of the inbox as read. */
export function readNews(items: readonly CommunityNews[]): void {
  const ids = items.filter((item) => item.is_new).map((item) => item.id);
  if (ids.length === 0) return;
  useCommunities.setState(({ news }) => ({
    news: news.map((item) => (ids.includes(item.id) ? { ...item, is_new: false } : item)),
  }));
  // After a failure the next load shows them as new again.
  void ipc.markInboxRead(ids, null).catch(() => null);
}

export const countNews = ({ news }: CommunityStore): number =>
  news.filter((item) => item.is_new).length;

/** Follows the founders of the joined topics until the returned function is called. */
export function watchFounders(): () => void {
  return useTopics.subscribe(({ topics }, before) => {
    const founderIn = (list: typeof topics, topic: TopicId) =>
      list.find(({ id }) => id === topic)?.founder?.pubkey;
    for (const { id } of topics === before.topics ? [] : topics) {
      if (founderIn(topics, id) !== founderIn(before.topics, id)) refreshCommunity(id, true);
    }
  });
}
