// The line of the checklist for one private topic, with buttons for the steps that the window can take.
import { Button } from "../../components/Button";
import { ErrorNotice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { useRead } from "../../components/useRead";
import { needsCheck } from "../../domain/checklist";
import type { StepStatus } from "../../domain/lanes";
import { isNotes, isolated, nameOf } from "../../domain/names";
import { useText, type Text } from "../../i18n";
import * as ipc from "../../ipc";
import type { AuthorId, AuthorView, ChecklistLine, OpenInvites } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { useDevices } from "../../stores/devices/devices";
import { restartTalk } from "../../stores/private/requests";
import { useRoster } from "../../stores/private/roster";
import { useTitles, useTopics } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";
import { Line, opening, type Action } from "./ChecklistRow";
import { MailboxRisk } from "./MailboxRisk";
import { Newcomers } from "./Newcomers";
import { keepsCure, ReplacementStep } from "./Replacement";

type TopicLineProps = { line: ChecklistLine; mayTalkAnew: boolean };

export function TopicLine({ line, mayTalkAnew }: TopicLineProps) {
  const t = useText();
  const p = t.devices.checklist;
  const title = useTitles();
  const own = useOwn()?.pubkey;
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
  const actions = keepsCure(line) && !needsNewSecret(line) ? actionsOf(line, t) : [];
  let sentence = sentenceOf(line, own, t);
  if (cure.what === "talk_anew" && isOfNotes) {
    sentence = p.notes;
  } else if (cure.what === "talk_anew" && mayTalkAnew && keepsCure(line)) {
    // The node starts no talk that is over, or for which it finds no safe way.
    sentence = p.stuckTalk;
    actions.push({ label: p.talkAnew, run: () => void ask(() => talkAnew(cure.with)) });
  }
  // The new topic has the name by which the user knows the old one.
  const name =
    (replacement?.what === "remake" ? replacement.remade?.topic : undefined) ?? line.topic;
  return (
    <Line
      status={statusOf(line)}
      name={isolated(title(name))}
      actions={actions}
      remark={
        <>
          <MailboxRisk line={line} />
          <Newcomers line={line} />
          <EndLine line={line} />
        </>
      }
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

/** The line of a topic that was left shortly before the theft was reported, perhaps by the thief. */
export function LeftTopicLine({ line }: { line: ChecklistLine }) {
  const t = useText();
  const p = t.devices.checklist;
  const { cure } = line;
  const other = cure.what === "talk_anew" ? cure.with : null;
  // After a failure a direct message keeps the name of its topic.
  const { value: profile } = useRead(other === null ? null : ipc.profile, [other ?? ""]);
  const name = profile === null ? line.topic : nameOf(profile.author);
  const step = cure.what === "talk_anew" || cure.what === "found_anew" ? cure.what : "ask_admin";
  return (
    <Line status="waiting" name={isolated(name)} actions={[]} remark={<EndLine line={line} />}>
      {p.left.why} {needsNewSecret(line) ? t.private.sharedSecret.change : p.left.steps[step]}
    </Line>
  );
}

function EndLine({ line }: { line: ChecklistLine }) {
  const { left, stopWaiting } = useText().devices.checklist;
  const { isBusy, error, ask } = useAsking();
  if (line.can_end !== true) return null;
  const when = line.open_invites === undefined ? stopWaiting.when : stopWaiting.whenInvites;
  const p = line.is_left === true ? left.end : { when, do: stopWaiting.do };
  const end = () => useDevices.getState().endLine(line.topic_id);
  return (
    <>
      <p className="checklist-cure">{p.when}</p>
      <div className="device-buttons">
        <Button size="small" aria-busy={isBusy} onClick={() => void ask(end)}>
          {p.do}
        </Button>
      </div>
      {error === null ? null : <ErrorNotice error={error} />}
    </>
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

export function statusOf(line: ChecklistLine): StepStatus {
  const { cure, unheard, is_ended } = line;
  if (is_ended === true) return "not-used";
  if (needsCheck(line)) return "waiting";
  if (cure.what === "shut_out") return unheard.length === 0 ? "done" : "trying";
  return cure.what === "keep_running" ? "trying" : "waiting";
}

const needsNewSecret = ({ cure, has_shared_secret }: ChecklistLine): boolean =>
  cure.what === "found_anew" && has_shared_secret === true;

/** `own` is the user's key. A line waits for their other devices too. */
export function sentenceOf(line: ChecklistLine, own: AuthorId | undefined, t: Text): string {
  if (needsNewSecret(line)) return t.private.sharedSecret.change;
  const p = t.devices.checklist;
  const { cure, heard, unheard, newcomers = [], open_invites } = line;
  if (open_invites !== undefined) return p.invites.open(open_invites.count);
  if (cure.what !== "shut_out" && cure.what !== "keep_running") return p.cures[cure.what];
  if (newcomers.length > 0) return p.newcomers.check;
  if (cure.what === "keep_running" || heard.length + unheard.length === 0)
    return p.cures[cure.what];
  const named = (people: readonly AuthorView[]) => people.map((one) => isolated(nameOf(one)));
  if (unheard.length === 0) return p.heard(named(heard));
  const others = named(unheard.filter(({ pubkey }) => pubkey !== own));
  if (line.is_ended === true) return p.ended(others);
  if (line.awaits_own_devices === true) return p.ownDevices;
  if (line.robbed !== undefined) return p.robbed(named(line.robbed));
  const sentences = [
    ...(heard.length === 0 ? [] : [p.partly(named(heard))]),
    ...(others.length === 0 ? [] : [p.unheard(others)]),
    ...(others.length === unheard.length ? [] : [p.ownUnheard]),
  ];
  return sentences.join(" ");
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
