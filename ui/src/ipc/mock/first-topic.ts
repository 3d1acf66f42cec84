// The two people of the guide's walk-through: Aya creates her first topic, and Ken joins it.
import { NO_MAILBOX, SUGGESTED, WORKING } from "./mailbox";
import { AYA, KEN } from "./people";
import { setOnline } from "./presence";
import { enter } from "./private";
import type { World } from "./world";

const SERVERS = SUGGESTED.slice(0, 3);

const say = (world: World, en: string, ja: string) => (world.scene.language === "ja" ? ja : en);
const kenOf = (world: World) => ({ ...KEN, name: say(world, "Ken", "健") });

/** Ken's side: he is the user, and the invite is Aya's. An invite does not carry her name. */
export function inviteKen(world: World): void {
  world.own = { ...KEN, name: null };
  world.invitedTo = {
    topic: say(world, "family", "家族"),
    inviter: { ...AYA, name: null },
    relays: SERVERS,
    is_kept: true,
  };
}

/** Aya's side: the trial of the mailbox has found its servers. */
export function findServers(world: World, topic: string): void {
  const known = world.topics.get(topic);
  if (known === undefined) throw new Error(`no topic ${topic}`);
  const relays = SERVERS.map((url) => ({ ...WORKING, url }));
  world.topics.set(topic, { ...known, mailbox: { ...NO_MAILBOX, relays } });
  world.emit({ topic, type: "topic_joined" });
}

/** Aya's side: Ken joins with her invite, and is online. Returns him. */
export function letKenIn(world: World, topic: string) {
  const known = world.topics.get(topic);
  const invite = world.rosters.get(topic)?.invites[0];
  if (known === undefined || invite === undefined) throw new Error(`no invite to ${topic}`);
  const ken = kenOf(world);
  world.topics.set(topic, { ...known, state: "joined", neighbours: 1 });
  world.unheard.delete(topic);
  enter(world, topic, ken, invite.id);
  setOnline(world, ken);
  return ken;
}
