// Who joined a private topic with whose invite, by the logs of the topics. They are read only
// while the inbox is open: a join is not counted as new.
import { isArrival } from "../../domain/changes";
import { isMember } from "../../domain/groups";
import * as ipc from "../../ipc";
import type { AuthorView, LogEntryView } from "../../ipc/bindings";
import { useTopics } from "../topics/topics";

export type Join = {
  id: string;
  topic: string;
  at: string;
  by: AuthorView;
  inviter: string;
  once: boolean;
};

function joinsIn(topic: string, log: readonly LogEntryView[]): Join[] {
  const byId = new Map(log.map((entry) => [entry.id, entry]));
  return log.flatMap((entry) => {
    const invite = isArrival(entry) ? byId.get(entry.invite ?? "") : undefined;
    if (invite?.what !== "invited" || invite.by === null || entry.by === null) return [];
    const { id, at, by } = entry;
    return [{ id, topic, at, by, inviter: invite.by.pubkey, once: invite.once }];
  });
}

export async function readJoins(): Promise<Join[]> {
  const { topics } = useTopics.getState();
  const groups = topics.filter((topic) => isMember(topic) && topic.talk === undefined);
  // A topic that was left meanwhile has no log.
  const read = await Promise.allSettled(
    groups.map(async ({ id }) => joinsIn(id, (await ipc.topicLog(id)).log)),
  );
  return read.flatMap((one) => (one.status === "fulfilled" ? one.value : []));
}
