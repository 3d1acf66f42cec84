// Where a post stands in a community: its author is a host, or it is the user's own and others do not see it.
import { isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import type { PostView } from "../../ipc/bindings";
import { useCommunities } from "../../stores/topics/community";

type StandingProps = { topic: string; post: PostView };

export function HostChip({ topic, post }: StandingProps) {
  const { roles } = useText().community;
  const rank = useCommunities(
    ({ byTopic }) =>
      byTopic[topic]?.hosts.findIndex(({ pubkey }) => pubkey === post.event.pubkey) ?? -1,
  );
  if (rank < 0) return null;
  return <span className="chip host-chip">{rank === 0 ? roles.founder : roles.moderator}</span>;
}

export function OwnStanding({ topic, post }: StandingProps) {
  const c = useText().community;
  const isWaiting = useCommunities(({ byTopic }) => byTopic[topic]?.role === "newcomer");
  const by = useCommunities(({ byTopic }) => byTopic[topic]?.hidden_by) ?? post.hidden_by;
  if (by === undefined && !isWaiting) return null;
  return (
    <p className="post-standing">
      {by === undefined ? c.postWaits : c.hiddenBy(isolated(nameOf(by)))}
    </p>
  );
}
