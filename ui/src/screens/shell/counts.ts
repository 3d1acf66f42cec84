// The numbers beside the inbox and the list.
import { countedIn, unreadOf } from "../../domain/first-messages";
import { countNews, useCommunities } from "../../stores/topics/community";
import { countNew, useInbox } from "../../stores/posts/inbox";
import { useMentions } from "../../stores/posts/mentions";
import { notifyLevelOf } from "../../stores/topics/preferences";
import { useListedRequests, useRequests } from "../../stores/private/requests";
import { useArrangement } from "../../stores/topics/arrangement";
import { useTopics } from "../../stores/topics/topics";

/** Open requests of known people that only the inbox shows. */
export function useRequestCount(): number {
  const asked = useRequests((store) => store.requests.filter((one) => one.is_known).length);
  return asked - useListedRequests().length;
}

/** New items, and those requests. */
export const useInboxCount = (): number =>
  useInbox(countNew) + useCommunities(countNews) + useRequestCount();

/** The unread posts that notify, and the first messages. */
export function useListCount(): number {
  const arrangement = useArrangement();
  const mentions = useMentions((store) => store.byTopic);
  const posts = useTopics(({ topics }) =>
    topics.reduce((sum, topic) => {
      const counts = { all: countedIn(topic), mine: mentions[topic.id]?.length ?? 0, none: 0 };
      return sum + counts[notifyLevelOf(topic, arrangement)];
    }, 0),
  );
  return useListedRequests().reduce((sum, one) => sum + unreadOf(one), posts);
}
