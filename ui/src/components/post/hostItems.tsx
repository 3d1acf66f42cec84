// What a host of a community can do with a post and its author.
import { Eye, EyeOff, ShieldPlus, UserRoundX } from "lucide-react";
import { isolated, nameOf } from "../../domain/names";
import type { Text } from "../../i18n";
import type { PostView } from "../../ipc/bindings";
import { ownAuthor, useApp } from "../../stores/app/app";
import { useCommunities } from "../../stores/topics/community";
import { hide, hidePost, makeModerator, showPostAgain } from "../../stores/topics/hosting";
import type { MenuItem } from "../Menu";

/** Whether the user follows another person as the topic's founder. Only that one pins. */
export function followsOther(topic: string): boolean {
  const founder = useCommunities.getState().byTopic[topic]?.founder.pubkey;
  return founder !== undefined && founder !== ownAuthor(useApp.getState().state)?.pubkey;
}

export function hostItems(topic: string, post: PostView, { community: c }: Text): MenuItem[] {
  const community = useCommunities.getState().byTopic[topic];
  if (community?.role !== "host") return [];
  const { author, event } = post;
  const item = (key: string, label: string, Icon: typeof Eye, run: () => Promise<boolean>) => ({
    key,
    label,
    icon: <Icon size={16} strokeWidth={1.75} aria-hidden="true" />,
    run: () => void run(),
  });
  const items = [
    post.hidden_by === undefined
      ? item("hide-post", c.hidePost, EyeOff, () => hidePost(topic, event.id))
      : item("hide-post", c.showPost, Eye, () => showPostAgain(topic, event.id)),
  ];
  if (community.hosts.some(({ pubkey }) => pubkey === author.pubkey)) return items;
  const name = isolated(nameOf(author));
  items.push(item("hide", c.hidePerson(name), UserRoundX, () => hide(topic, author, true)));
  if (!followsOther(topic)) {
    items.push(item("moderator", c.moderator.make, ShieldPlus, () => makeModerator(topic, author)));
  }
  return items;
}
