// The line of the checklist for a topic that is recreated: the button, the invites, and who has come.
import { Fragment, type ReactNode } from "react";
import { Button } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { ErrorNotice, Notice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { useRead } from "../../components/useRead";
import { isolated, nameOf, shortId } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AuthorView, RemadeView } from "../../ipc/bindings";
import { useDevices } from "../../stores/devices/devices";
import { useRecreations } from "../../stores/private/recreations";
import { useView } from "../../stores/app/view";
import { EntryKey } from "../entries/EntryKey";
import { SafetyWords } from "../private/SafetyWords";

export function Unmade({ topic, why }: { topic: string; why: string }) {
  const p = useText().newKeys.recreate;
  const { isBusy, error, ask } = useAsking();
  const recreate = () => useRecreations.getState().recreate(topic);
  return (
    <>
      <p className="checklist-cure">{why}</p>
      <div className="device-buttons">
        <Button size="small" aria-busy={isBusy} onClick={() => void ask(recreate)}>
          {p.do}
        </Button>
      </div>
      {error === null ? null : <ErrorNotice error={error} />}
    </>
  );
}

type RecreatedProps = { old: string; recreated: RemadeView };

export function Recreated({ old, recreated }: RecreatedProps) {
  const p = useText().newKeys.recreate;
  const { load, answers } = useRecreations();
  // After a failure the line lacks only the words of those who have joined.
  useRead(load, [old], { after: [recreated.missing.length] });
  const { joined, doubtful_entries } = answers[old] ?? recreated;
  return (
    <>
      {recreated.missing.length > 0 ? (
        <p className="checklist-cure">{p.send}</p>
      ) : recreated.is_finished ? (
        <p className="checklist-cure">{p.complete}</p>
      ) : (
        <NobodyKnown old={old} />
      )}
      {recreated.missing.map((person) => (
        <Missing key={person.pubkey} old={old} recreated={recreated} person={person} />
      ))}
      {recreated.removed?.map((person) => (
        <Fragment key={person.pubkey}>
          <Notice kind="warn">{p.removed(isolated(nameOf(person)), shortId(person.pubkey))}</Notice>
          <Invite topic={recreated.topic_id} person={person} />
        </Fragment>
      ))}
      {joined.map(({ person, words }) => (
        <Fragment key={person.pubkey}>
          <p className="checklist-cure">{p.joined(isolated(nameOf(person)))}</p>
          <SafetyWords words={words} />
        </Fragment>
      ))}
      {doubtful_entries.length === 0 ? null : <Doubtful old={old} keys={doubtful_entries} />}
    </>
  );
}

/** A device from a backup cannot tell a topic without members from one whose members it has yet to meet. */
function NobodyKnown({ old }: { old: string }) {
  const p = useText().newKeys.recreate;
  const leave = () => {
    useView.getState().setOverlay({ kind: "leave", topic: old });
  };
  return (
    <>
      <p className="checklist-cure">{p.nobodyKnown}</p>
      <div className="device-buttons">
        <Button size="small" onClick={leave}>
          {p.leaveOld}
        </Button>
      </div>
    </>
  );
}

function Missing({ old, recreated, person }: RecreatedProps & { person: AuthorView }) {
  const p = useText().newKeys.recreate;
  const { error, ask } = useAsking();
  const name = isolated(nameOf(person));
  const skip = async () => {
    await ipc.skipMember(old, person.pubkey);
    await useDevices.getState().load();
  };
  return (
    <>
      {recreated.newcomers.some(({ pubkey }) => pubkey === person.pubkey) ? (
        <Notice kind="warn">{p.newcomer(name, shortId(person.pubkey))}</Notice>
      ) : null}
      <Invite topic={recreated.topic_id} person={person}>
        <Button size="small" onClick={() => void ask(skip)}>
          {p.skip(name)}
        </Button>
      </Invite>
      {error === null ? null : <ErrorNotice error={error} />}
    </>
  );
}

type InviteProps = { topic: string; person: AuthorView; children?: ReactNode };

/** Makes and copies one person's invite. `children` are further buttons. */
function Invite({ topic, person, children }: InviteProps) {
  const p = useText().newKeys.recreate;
  const made = useRecreations(({ invites }) => invites[topic]?.[person.pubkey]);
  const { isBusy, error, ask } = useAsking();
  const name = isolated(nameOf(person));
  const make = () => useRecreations.getState().invite(topic, person.pubkey);
  return (
    <>
      <div className="device-buttons">
        {made === undefined ? (
          <Button size="small" aria-busy={isBusy} onClick={() => void ask(make)}>
            {p.invite(name)}
          </Button>
        ) : (
          <Button size="small" look="main" onClick={() => void copyText(made.ticket)}>
            {p.copy(name)}
          </Button>
        )}
        {children}
      </div>
      {made === undefined ? null : <SafetyWords words={made.words} />}
      {error === null ? null : <ErrorNotice error={error} />}
    </>
  );
}

function Doubtful({ old, keys }: { old: string; keys: readonly string[] }) {
  const p = useText().newKeys.recreate;
  const open = () => {
    const { openTopic, openTab } = useView.getState();
    openTopic(old);
    openTab("entries");
  };
  return (
    <Notice kind="warn">
      <p>{p.doubtful}</p>
      {keys.map((key) => (
        <p key={key} className="ellipsis">
          <EntryKey name={key} />
        </p>
      ))}
      <div className="notice-actions">
        <Button size="small" onClick={open}>
          {p.showOld}
        </Button>
      </div>
    </Notice>
  );
}
