// What is left to do after a device was removed: one line for each device that is not paired and for
// each private topic, and a last one for the backup.
import { Button } from "../../components/Button";
import { moveFocus } from "../../components/focus";
import { Told } from "../../components/Told";
import { useRead } from "../../components/useRead";
import {
  areWiped,
  awaitsAnswers,
  hasChecklist,
  mayTalkAnew,
  openSteps,
} from "../../domain/checklist";
import { predecessorOf } from "../../domain/moves";
import { isolated, nameOf, titleOf } from "../../domain/names";
import { useText, type Text } from "../../i18n";
import { ownDeviceName } from "../../i18n/device-names";
import * as ipc from "../../ipc";
import type { AuthorId, ChecklistLine, OwnDevicesView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { useBackups } from "../../stores/devices/backups";
import { useDevices } from "../../stores/devices/devices";
import { useRecreations } from "../../stores/private/recreations";
import { useTitles, useTopics } from "../../stores/topics/topics";
import { SafetyWords } from "../private/SafetyWords";
import { ADD_DEVICE_ID } from "./AddDevice";
import { DeclineBackups } from "./AutoBackups";
import { Line, opening, type Action } from "./ChecklistRow";
import { MailboxRisk } from "./MailboxRisk";
import { Newcomers } from "./Newcomers";
import { Recreated } from "./Recreate";
import { LeftTopicLine, statusOf, sentenceOf, TopicLine } from "./TopicLine";

/** The heading, which gets the focus after a removal. */
export const CHECKLIST_ID = "checklist-title";

export function Checklist() {
  const t = useText();
  const p = t.devices.checklist;
  const view = useDevices((store) => store.view);
  const title = useTitles();
  const own = useOwn()?.pubkey;
  if (view === null || view.is_removed || !hasChecklist(view.checklist)) return null;
  const { removed, unpaired, lines, elsewhere, open_requests, is_backed_up, reported_on } =
    view.checklist;
  const open = openSteps(view.checklist);
  return (
    <section className="setting" aria-labelledby={CHECKLIST_ID}>
      <h3 id={CHECKLIST_ID} className="setting-label" tabIndex={-1}>
        {p.title}{" "}
        <span role="status" className={open > 0 ? "chip chip-warn" : "chip chip-neutral"}>
          {open === 0 && awaitsAnswers(view.checklist) ? p.waits : p.steps(open)}
        </span>
      </h3>
      {removed.length === 0 ? null : (
        <p className="help">
          {p.removed(removed.map((one) => ownDeviceName(one.peer_id, view, t)))}
        </p>
      )}
      {reported_on === undefined ? null : (
        <p className="checklist-cure">{p.reportedOn(ownDeviceName(reported_on, view, t))}</p>
      )}
      {unpaired.length === 0 || areWiped(view.checklist) ? null : (
        <p className="checklist-cure">{p.untilPaired}</p>
      )}
      <ul className="checklist">
        {unpaired.map((peer) => (
          <Line
            key={peer}
            status="waiting"
            name={ownDeviceName(peer, view, t)}
            actions={actionsOfUnpaired(peer, view, t)}
          >
            {p.unpaired}
          </Line>
        ))}
        {lines.map((line) =>
          line.is_left === true ? (
            <LeftTopicLine key={line.topic_id} line={line} />
          ) : (
            <TopicLine key={line.topic_id} line={line} mayTalkAnew={mayTalkAnew(view.checklist)} />
          ),
        )}
        {view.checklist.renewed_talks?.map(({ with: person, words }) => (
          <Line
            key={words}
            status="waiting"
            name={isolated(nameOf(person))}
            actions={[]}
            remark={<SafetyWords words={words} />}
          >
            {p.renewedTalk(isolated(nameOf(person)))}
          </Line>
        ))}
        <FinishedRecreations lines={lines} />
        {elsewhere.flatMap(({ peer_id, lines: its }) =>
          its.map((line) => (
            <Line
              key={line.topic_id}
              status={statusOf(line)}
              name={isolated(title(line.topic))}
              actions={[]}
              remark={
                <>
                  <MailboxRisk line={line} />
                  <Newcomers line={line} />
                </>
              }
            >
              {p.elsewhere(ownDeviceName(peer_id, view, t))} {sentenceOf(line, own, t)}
            </Line>
          )),
        )}
        {is_backed_up === undefined ? null : (
          <BackupLine isDone={is_backed_up} isWiped={areWiped(view.checklist)} />
        )}
      </ul>
      {open_requests.length === 0 ? null : <OpenRequests senders={open_requests} />}
      <p className="help">{p.unseen}</p>
      {removed.every((one) => one.is_wiped) ? null : (
        <>
          {lines.length === 0 && reported_on === undefined ? (
            <p className="help">{p.reportedElsewhere}</p>
          ) : null}
          <p className="help">{p.browsers}</p>
          <p className="help">{p.identity}</p>
          <p className="help">{p.phone}</p>
        </>
      )}
    </section>
  );
}

/** The node ends the line of a recreated topic when the last member joins, who then asks for the words. */
function FinishedRecreations({ lines }: { lines: readonly ChecklistLine[] }) {
  const answers = useRecreations((store) => store.answers);
  const topics = useTopics((store) => store.topics);
  return topics.flatMap((topic) => {
    const old = predecessorOf(topic);
    const recreated = old === undefined ? undefined : answers[old];
    if (old === undefined || recreated === undefined) return [];
    if (lines.some((line) => line.topic_id === old)) return [];
    const step = (
      <Recreated old={old} recreated={{ ...recreated, missing: [], is_finished: true }} />
    );
    return (
      <Line key={old} status="done" name={isolated(titleOf(topic))} actions={[]} step={step} />
    );
  });
}

function BackupLine({ isDone, isWiped }: { isDone: boolean; isWiped: boolean }) {
  const p = useText().devices;
  const setUp = () => {
    useBackups.getState().setChoosing(true);
  };
  const step = (
    <>
      <p className="checklist-cure">
        {isDone ? p.checklist.backedUp : p.checklist.backUp}
        {isDone || isWiped ? null : ` ${p.checklist.newPassphrase}`}
      </p>
      {isDone ? null : (
        <div className="device-buttons">
          <Button size="small" onClick={setUp}>
            {p.checklist.toBackup}
          </Button>
          <DeclineBackups />
        </div>
      )}
    </>
  );
  return <Line status={isDone ? "done" : "waiting"} name={p.backup} actions={[]} step={step} />;
}

function actionsOfUnpaired(peer: string, view: OwnDevicesView, t: Text): Action[] {
  const toAdding = () => {
    moveFocus(document.querySelector<HTMLElement>(`#${ADD_DEVICE_ID} :checked`));
  };
  return [
    view.can_add
      ? { label: t.devices.checklist.pairIt, run: toAdding }
      : opening(t.devices.pairAgain.title, { kind: "pair-again" }),
    opening(t.devices.remove, { kind: "remove-device", peer }),
  ];
}

const readProfiles = (ids: readonly AuthorId[]) => Promise.all(ids.map(ipc.profile));

function OpenRequests({ senders }: { senders: readonly AuthorId[] }) {
  const t = useText();
  // After a failure the sentence stands without names.
  const { value: profiles } = useRead(readProfiles, [senders]);
  const names = (profiles ?? []).map(({ author }) => isolated(nameOf(author)));
  return (
    <p className="checklist-cure">
      <Told text={t.devices.checklist.requests(names)} />
    </p>
  );
}
