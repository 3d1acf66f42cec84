// The line of the checklist for one private topic, with buttons for the steps that the window can take.
import { Button } from "../../components/Button";
import { ErrorNotice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import type { StepStatus } from "../../domain/lanes";
import { isNotes, isolated, nameOf } from "../../domain/names";
import { useText, type Text } from "../../i18n";
import * as ipc from "../../ipc";
import type { AuthorId, AuthorView, ChecklistLine, OpenInvites } from "../../ipc/bindings";
import { useDevices } from "../../stores/devices/devices";
import { restartTalk } from "../../stores/private/requests";
import { useRoster } from "../../stores/private/roster";
import { useTitles, useTopics } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";
import { Line, opening, type Action } from "./ChecklistRow";
import { MailboxRisk } from "./MailboxRisk";
import { keepsCure, ReplacementStep } from "./Replacement";

type TopicLineProps = { line: ChecklistLine; mayTalkAnew: boolean };

export function TopicLine({ line, mayTalkAnew }: TopicLineProps) {
  const t = useText();
  const p = t.devices.checklist;
  const title = useTitles();
  const { error, ask } = useAsking();
  const { topic_id: topic, cure, replacement, open_invites } = line;
  const isOfNotes = useTopics(({ topics }) =>
    topics.some((one) => one.id === topic && isNotes(one)),
  );
  const talkAnew = async (person: AuthorId) => {
    const { author } = await ipc.profile(person);
    const failed = await useTopics.getState().leave(topic);
    if (failed !== null && failed.code !== "not_joined") throw new ipc.CommandFailed(failed);
    await restartTalk(author);
    await useDevices.getState().load();
  };
  const actions = keepsCure(line) ? actionsOf(line, t) : [];
  let sentence = sentenceOf(line, t);
  if (cure.what === "talk_anew" && isOfNotes) {
    sentence = p.notes;
  } else if (cure.what === "talk_anew" && mayTalkAnew && keepsCure(line)) {
    // The node starts no talk that is over, or for which it finds no safe way.
    sentence = p.stuckTalk;
    actions.push({ label: p.talkAnew, run: () => void ask(() => talkAnew(cure.with)) });
  }
  const { all_clear: code } = line;
  if (code !== undefined) {
    const run = () => void ask(() => useDevices.getState().giveAllClear(topic, code));
    actions.push({ label: t.devices.dispute.allClear, run });
  }
  // The new topic has the name by which the user knows the old one.
  const name =
    (replacement?.what === "remake" ? replacement.remade?.topic : undefined) ?? line.topic;
  return (
    <Line
      status={statusOf(line)}
      name={isolated(title(name))}
      actions={actions}
      remark={<MailboxRisk line={line} />}
      newcomers={line.newcomers}
      step={
        <>
          {replacement === undefined ? (
            <p className="checklist-cure">{sentence}</p>
          ) : (
            <ReplacementStep line={line} replacement={replacement} />
          )}
          {open_invites === undefined ? null : <Revoke topic={topic} invites={open_invites} />}
          {error === null ? null : <ErrorNotice error={error} title={t.notLeft} />}
        </>
      }
    />
  );
}

function Revoke({ topic, invites }: { topic: string; invites: OpenInvites }) {
  const p = useText().devices.checklist.invites;
  const { isBusy, error, ask } = useAsking();
  const revoke = async () => {
    const failed = await useRoster.getState().change(topic, () => ipc.revokeInvite(topic, null));
    await useDevices.getState().load();
    return failed;
  };
  if (!invites.can_revoke) {
    const admins = invites.admins.map((one) => isolated(nameOf(one)));
    return <p className="checklist-cure">{admins.length === 0 ? p.elsewhere : p.ask(admins)}</p>;
  }
  return (
    <>
      <div className="device-buttons">
        <Button size="small" aria-busy={isBusy} onClick={() => void ask(revoke)}>
          {p.revoke}
        </Button>
      </div>
      {error === null ? null : <ErrorNotice error={error} />}
    </>
  );
}

export function statusOf({
  cure,
  unheard,
  newcomers = [],
  open_invites,
}: ChecklistLine): StepStatus {
  if (cure.what === "shut_out") return unheard.length + newcomers.length === 0 ? "done" : "trying";
  return cure.what === "keep_running" && open_invites === undefined ? "trying" : "waiting";
}

export function sentenceOf({ cure, heard, unheard, open_invites }: ChecklistLine, t: Text): string {
  const p = t.devices.checklist;
  if (open_invites !== undefined) return p.invites.open(open_invites.count);
  if (cure.what !== "shut_out" || heard.length === 0) return p.cures[cure.what];
  const named = (people: readonly AuthorView[]) => people.map((one) => isolated(nameOf(one)));
  return unheard.length === 0 ? p.heard(named(heard)) : p.partly(named(heard), named(unheard));
}

function actionsOf({ topic_id: topic, cure, newcomers = [] }: ChecklistLine, t: Text): Action[] {
  const members: Action = {
    label: t.devices.checklist.showMembers,
    run: () => {
      const { openTopic, setPanel } = useView.getState();
      openTopic(topic);
      setPanel(true);
    },
  };
  switch (cure.what) {
    case "found_anew":
      return [
        opening(t.devices.checklist.found, { kind: "join", as: "private" }),
        opening(t.leaveTopic, { kind: "leave", topic }),
      ];
    case "return_as_owner":
      return [opening(t.private.return.do, { kind: "return", topic })];
    case "ask_owner":
    case "ask_admin":
      return [members, opening(t.private.add.invite, { kind: "join", as: "invite" })];
    case "use_full_device":
      return [members];
    case "talk_anew":
      return [];
    case "keep_running":
    case "shut_out":
      return newcomers.length === 0 ? [] : [members];
  }
}
