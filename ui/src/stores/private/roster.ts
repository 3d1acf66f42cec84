// Who belongs to the private topics that were on screen: members, invites, the log. Asked
// again at most once a second, and only about the topic on screen.
import { replaceEqualDeep } from "@tanstack/react-query";
import { create } from "zustand";
import * as ipc from "../../ipc";
import type {
  Access,
  AppError,
  AuthorView,
  InviteView,
  LogEntryView,
  MemberView,
  MemberWarning,
} from "../../ipc/bindings";
import { useTopics } from "../topics/topics";
import { useUnheard } from "./unheard";
import { useView } from "../app/view";
import { MEMBERS, PEERS, screenQuery, standingQuery, type EventKind } from "../app/queries";

export type Roster = {
  members: readonly MemberView[];
  warnings: readonly MemberWarning[];
  /** Those who left, and whose member key an admin can still remove. */
  left: readonly AuthorView[];
  /** Those of them whose devices removed each other. */
  lockedOut: readonly AuthorView[];
  /** What this device may do; null if the node does not say. */
  access: Access | null;
  /** The open invites. */
  invites: readonly InviteView[];
  closedInvites: readonly InviteView[];
  log: readonly LogEntryView[];
};

type RosterStore = {
  /** By topic id. */
  rosters: Readonly<Record<string, Roster>>;
  /** Asks about the topic on screen, if it is private. */
  refresh: () => void;
  /** Asks about this topic, and returns once the answer is here. */
  load: (topic: string) => Promise<void>;
  /** Changes who belongs to the topic, and asks anew. Returns why it did not work. */
  change: (topic: string, act: () => Promise<unknown>) => Promise<AppError | null>;
  forget: (topic: string) => void;
};

async function read(topic: string): Promise<[string, Roster]> {
  const [{ members, left, access, ...view }, invites, { log }] = await Promise.all([
    ipc.members(topic),
    ipc.invites(topic),
    ipc.topicLog(topic),
  ]);
  const roster = {
    members,
    warnings: [...(view.loss_warnings ?? []), ...(view.warnings ?? [])],
    left,
    lockedOut: view.locked_out ?? [],
    access,
    invites: invites.filter((one) => !one.is_closed),
    closedInvites: invites.filter((one) => one.is_closed),
    log,
  };
  return [topic, roster];
}

/** The topic on screen, if it is private. */
const shownTopic = () =>
  useTopics
    .getState()
    .topics.find(
      ({ id, visibility }) => id === useView.getState().topic && visibility === "private",
    )?.id;

export const useRoster = create<RosterStore>((set, get) => {
  const show = ([topic, roster]: [string, Roster]) =>
    set({ rosters: replaceEqualDeep(get().rosters, { ...get().rosters, [topic]: roster }) });
  const readShown = async () => {
    const topic = shownTopic();
    return topic === undefined ? null : read(topic);
  };
  const on: EventKind[] = [...PEERS, ...MEMBERS, "profile"];
  const shown = standingQuery(readShown, { start: "later", on, show });
  const other = screenQuery();
  const load = (topic: string) =>
    topic === shownTopic()
      ? shown.load()
      : other.open(() => read(topic), { on: MEMBERS, topic, show });
  return {
    rosters: {},
    refresh: shown.refresh,
    load,
    change: async (topic, act) => {
      try {
        await act();
      } catch (thrown) {
        return ipc.errorOf(thrown);
      }
      useUnheard.getState().refresh();
      await load(topic);
      return null;
    },
    forget: (topic) => {
      const { [topic]: _gone, ...rosters } = get().rosters;
      set({ rosters });
    },
  };
});

/** Whether the user is known to be no admin, and so is not offered to invite. */
export const isOrdinaryMember = (roster: Roster | undefined): boolean =>
  roster?.access === "member";

/** The used invites whose safety words the user has, as their maker or as the newcomer. The newest is first. */
export const invitesToCompare = (roster: Roster | undefined): InviteView[] =>
  [...(roster?.invites ?? []), ...(roster?.closedInvites ?? [])]
    .filter(({ words, used_by }) => words !== undefined && used_by.length > 0)
    .sort((one, other) => other.at.localeCompare(one.at));

/** Undefined in a public topic, and before the answer is here. */
export const useRosterOf = (topic: string | null): Roster | undefined =>
  useRoster((store) => (topic === null ? undefined : store.rosters[topic]));
