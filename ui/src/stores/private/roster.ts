// Who belongs to the private topics that were on screen: members, invites, the log. Asked
// again at most once a second, and only about the topic on screen.
import { create } from "zustand";
import { paced, type Paced } from "../../domain/pace";
import { keptIfSame } from "../../domain/same";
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

const REFRESH_MS = 1000;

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
  refresh: Paced;
  /** Asks about this topic, and returns once the answer is here. */
  load: (topic: string) => Promise<void>;
  /** Changes who belongs to the topic, and asks anew. Returns why it did not work. */
  change: (topic: string, act: () => Promise<unknown>) => Promise<AppError | null>;
  forget: (topic: string) => void;
};

const NOBODY: Roster = {
  members: [],
  warnings: [],
  left: [],
  lockedOut: [],
  access: null,
  invites: [],
  closedInvites: [],
  log: [],
};

export const useRoster = create<RosterStore>((set, get) => {
  const load = async (topic: string) => {
    try {
      const [{ members, left, access, ...view }, invites, { log }] = await Promise.all([
        ipc.members(topic),
        ipc.invites(topic),
        ipc.topicLog(topic),
      ]);
      const warnings = [...(view.loss_warnings ?? []), ...(view.warnings ?? [])];
      const before = get().rosters[topic] ?? NOBODY;
      const now: Roster = {
        members: keptIfSame(before.members, members),
        warnings: keptIfSame(before.warnings, warnings),
        left: keptIfSame(before.left, left),
        lockedOut: keptIfSame(before.lockedOut, view.locked_out ?? []),
        access,
        invites: keptIfSame(
          before.invites,
          invites.filter((one) => !one.is_closed),
        ),
        closedInvites: keptIfSame(
          before.closedInvites,
          invites.filter((one) => one.is_closed),
        ),
        log: keptIfSame(before.log, log),
      };
      const parts = Object.keys(now) as (keyof Roster)[];
      const isNew = before === NOBODY || parts.some((part) => now[part] !== before[part]);
      if (isNew) set({ rosters: { ...get().rosters, [topic]: now } });
    } catch {
      // What was known last stays on screen; the next event asks again.
    }
  };
  return {
    rosters: {},
    refresh: paced(REFRESH_MS, async () => {
      const { topic: id } = useView.getState();
      const topic = useTopics.getState().topics.find((one) => one.id === id);
      if (topic?.visibility === "private") await load(topic.id);
    }),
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

/** Undefined in a public topic, and before the answer is here. */
export const useRosterOf = (topic: string | null): Roster | undefined =>
  useRoster((store) => (topic === null ? undefined : store.rosters[topic]));
