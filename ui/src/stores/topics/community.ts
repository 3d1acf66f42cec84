// The communities of the topics in which the user follows a founder, and what the inbox says of them.
import { create } from "zustand";
import { isolated, titleOf } from "../../domain/names";
import { paced } from "../../domain/pace";
import { isSame } from "../../domain/same";
import * as ipc from "../../ipc";
import type { CircleRole, CommunityNews, CommunityView, TopicId } from "../../ipc/bindings";
import { useEntries } from "../entries/entries";
import { useMembers } from "../people/members";
import { useHome } from "../posts/home";
import { useInbox } from "../posts/inbox";
import { usePins } from "../posts/pins";
import { useThread } from "../posts/thread";
import { useTimeline } from "../posts/timeline";
import { useRequests } from "../private/requests";
import { useToasts } from "../app/toasts";
import { useTopics } from "./topics";
import { useView } from "../app/view";

const REFRESH_MS = 1000;

type CommunityStore = {
  byTopic: Readonly<Record<TopicId, CommunityView | undefined>>;
  news: readonly CommunityNews[];
  /** Grows whenever roles or newcomers may have changed. Open lists read again. */
  turn: number;
};

export const useCommunities = create<CommunityStore>(() => ({ byTopic: {}, news: [], turn: 0 }));

export const useCommunity = (topic: TopicId | null): CommunityView | undefined =>
  useCommunities(({ byTopic }) => byTopic[topic ?? ""]);

/** The topics to read again, and whether their posts may have changed too. */
const outdated = new Map<TopicId, boolean>();

const readOutdated = paced(REFRESH_MS, () => {
  const topics = [...outdated];
  outdated.clear();
  for (const [topic, hasOtherPosts] of topics) {
    void load(topic);
    if (hasOtherPosts) readPosts(topic);
  }
  useCommunities.setState(({ turn }) => ({ turn: turn + 1 }));
  // A newcomer's request has no event of its own, and those of a hidden person go.
  if (topics.length > 0) useRequests.getState().refresh();
  void loadNews();
});

export function refreshCommunity(topic: TopicId, hasOtherPosts: boolean): void {
  outdated.set(topic, hasOtherPosts || outdated.get(topic) === true);
  readOutdated();
}

/** Reads all communities again, without their posts. */
export function refreshCommunities(): void {
  for (const { id, founder } of useTopics.getState().topics) {
    if (founder !== undefined) refreshCommunity(id, false);
  }
  // A founder's offer belongs to a topic without one.
  readOutdated();
}

async function load(topic: TopicId): Promise<void> {
  // After a failure the panel stays as it is. The timeline says what is wrong.
  const now = await ipc.community(topic).catch(() => undefined);
  if (now === undefined) return;
  const { byTopic } = useCommunities.getState();
  const before = byTopic[topic];
  const community = now ?? undefined;
  if (isSame(before, community)) return;
  useCommunities.setState({ byTopic: { ...byTopic, [topic]: community } });
  if (now !== null && before?.founder.pubkey === now.founder.pubkey && before.role !== now.role) {
    tellRole(topic, before.role, now.role);
  }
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

function readPosts(topic: TopicId): void {
  useTopics.getState().refresh();
  useInbox.getState().refresh();
  usePins.getState().refresh();
  useMembers.getState().refresh();
  void useEntries.getState().reload(topic);
  if (useTimeline.getState().opened.includes(topic)) void useTimeline.getState().recheck(topic);
  if (useThread.getState().topic === topic) void useThread.getState().reload();
  if (useView.getState().screen === "home") void useHome.getState().open();
}

async function loadNews(): Promise<void> {
  // After a failure the next change reads them again.
  const news = await ipc.communityNews().catch(() => null);
  if (news !== null && !isSame(news, useCommunities.getState().news)) {
    useCommunities.setState({ news });
  }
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
  refreshCommunities();
  return useTopics.subscribe(({ topics }, before) => {
    const founderIn = (list: typeof topics, topic: TopicId) =>
      list.find(({ id }) => id === topic)?.founder?.pubkey;
    for (const { id } of topics === before.topics ? [] : topics) {
      if (founderIn(topics, id) !== founderIn(before.topics, id)) refreshCommunity(id, true);
    }
  });
}
