// What kind of topic it is: a key for an invite, a lock for a private one, a megaphone for news.
import { Hash, KeyRound, Lock, Megaphone } from "lucide-react";
import { groupOf } from "../../domain/groups";
import type { TopicView } from "../../ipc/bindings";

export function TopicIcon({ topic, size }: { topic: TopicView; size: number }) {
  const ofPublic = topic.name === "announcements" ? Megaphone : Hash;
  const Icon = { invites: KeyRound, private: Lock, talks: Lock, public: ofPublic }[groupOf(topic)];
  return <Icon size={size} strokeWidth={1.75} aria-hidden="true" />;
}
