// Whether a post of a removed person arrived after the removal, whatever time it claims.
import { writtenAt } from "../../domain/post";
import type { PostView } from "../../ipc/bindings";
import { useApp } from "../../stores/app/app";
import { useRoster } from "../../stores/private/roster";

export function useIsLate(topic: string, post: PostView, isFormer: boolean): boolean {
  const roster = useRoster((store) => (isFormer ? store.rosters[topic] : undefined));
  const removal = roster?.log.findLast(
    (entry) =>
      entry.what === "removed" &&
      entry.is_void !== true &&
      entry.member?.pubkey === post.event.pubkey,
  );
  const { state } = useApp.getState();
  if (roster === undefined || removal === undefined || state.stage !== "ready") return false;
  const removedAt = Date.parse(removal.at);
  const own = roster.members
    .flatMap((member) => member.devices)
    .find((device) => device.peer_id === state.status.peer_id);
  // A device that came later received every post after the removal.
  const wasHere = own !== undefined && Date.parse(own.since) < removedAt;
  // A statement has only whole seconds.
  return (wasHere ? Date.parse(post.received_at) : writtenAt(post)) >= removedAt + 1000;
}
