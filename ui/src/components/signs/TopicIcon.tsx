// What kind of topic it is: a key for an invite, a lock for a private one, a hash for a public one.
import { Hash, KeyRound, Lock } from "lucide-react";
import { groupOf } from "../../domain/groups";
import type { TopicView } from "../../ipc/bindings";

export function TopicIcon({ topic, size }: { topic: TopicView; size: number }) {
  const Icon = { invites: KeyRound, private: Lock, talks: Lock, public: Hash }[groupOf(topic)];
  return <Icon size={size} strokeWidth={1.75} aria-hidden="true" />;
}
