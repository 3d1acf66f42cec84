// A step that others see and that cannot simply be undone: somebody becomes an admin, the topic gets
// a new key, the owner returns, or somebody who left is removed. Says so before it is done.
import { Eye, KeyRound, Shield, UserMinus, UserPlus } from "lucide-react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Fact } from "../../components/Fact";
import { ErrorNotice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { isolated, nameOf } from "../../domain/names";
import { useLanguage, useText, type Text } from "../../i18n";
import { meaningOf } from "../../i18n/errors";
import * as ipc from "../../ipc";
import type { AuthorView, TopicView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { useDevices } from "../../stores/devices/devices";
import { useRoster } from "../../stores/private/roster";
import { useToasts } from "../../stores/app/toasts";
import { LockedTitle } from "./LockedTitle";
import { called, usePersons } from "./usePersons";
import { useTopicName, useTopics } from "../../stores/topics/topics";

type StepProps = {
  topic: string;
  title: string;
  does: readonly { icon: typeof Eye; text: string }[];
  cannot: string;
  /** Null if it cannot be done here; then the facts say why. */
  verb: string | null;
  act: () => Promise<unknown>;
  done: (t: Text) => string;
  failed: (why: string) => string;
  /** What to do if the topic refuses it. */
  ifRefused?: string;
  onClose: () => void;
};

function StepDialog(props: StepProps) {
  const t = useText();
  const language = useLanguage();
  const { isBusy, error, ask } = useAsking({ keepsError: true });
  const { topic, verb, done, onClose } = props;
  const topicName = useTopicName(topic);
  const act = async () => {
    const failed = await useRoster.getState().change(topic, props.act);
    if (failed !== null) return failed;
    onClose();
    useToasts.getState().show({ kind: "done", text: done });
  };
  return (
    <Dialog
      isNarrow
      title={<LockedTitle text={props.title} name={topicName} />}
      onClose={onClose}
      footer={
        <>
          <Button data-first-focus onClick={onClose}>
            {t.cancel}
          </Button>
          {verb === null ? null : (
            <Button aria-busy={isBusy} onClick={() => void ask(act)}>
              {verb}
            </Button>
          )}
        </>
      }
    >
      <ul className="facts-list">
        {props.does.map((fact) => (
          <Fact key={fact.text} icon={fact.icon}>
            {fact.text}
          </Fact>
        ))}
      </ul>
      <p className="dialog-text">{props.cannot}</p>
      {error === null ? null : (
        <ErrorNotice
          error={error}
          title={props.failed(meaningOf(error, language))}
          text={(error.code === "refused" ? props.ifRefused : null) ?? t.private.removal.unchanged}
        />
      )}
    </Dialog>
  );
}

type AdminProps = { topic: TopicView; pubkey: string; onClose: () => void };

export function AdminDialog({ topic, pubkey, onClose }: AdminProps) {
  const t = useText();
  const p = t.private.admin;
  const own = useOwn();
  const persons = usePersons(topic);
  const person = persons.find((one) => one.author.pubkey === pubkey);
  const owner = persons.find((one) => one.role === "owner");
  const isOwner = persons.some((one) => one.role === "owner" && one.author.pubkey === own?.pubkey);
  if (person === undefined) return null;
  const name = isolated(nameOf(person.author));
  const needsOwner = p.needsOwner(owner === undefined ? null : called(owner.author, t));
  return (
    <StepDialog
      topic={topic.id}
      title={p.title(name)}
      does={[
        { icon: UserPlus, text: p.can(name) },
        ...(isOwner ? [{ icon: Eye, text: p.seen }] : [{ icon: Shield, text: needsOwner }]),
      ]}
      cannot={p.cannot}
      verb={isOwner ? p.do : null}
      act={() => ipc.nameAdmin(topic.id, pubkey)}
      done={(now) => now.private.admin.done(name)}
      failed={p.failed}
      ifRefused={t.devices.owner.ifInFile}
      onClose={onClose}
    />
  );
}

export function NewKeyDialog({ topic, onClose }: { topic: string; onClose: () => void }) {
  const topicName = useTopicName(topic);
  const p = useText().private.key;
  return (
    <StepDialog
      topic={topic}
      title={p.title(isolated(topicName))}
      does={[
        { icon: KeyRound, text: p.does },
        { icon: Eye, text: p.why },
      ]}
      cannot={p.cannot}
      verb={p.do}
      act={() => ipc.rotateTopicSecret(topic)}
      done={(now) => now.private.key.done}
      failed={p.failed}
      onClose={onClose}
    />
  );
}

export function ReturnAloneDialog({ topic, onClose }: { topic: string; onClose: () => void }) {
  const topicName = useTopicName(topic);
  const p = useText().private.return;
  const act = async () => {
    await ipc.returnAlone(topic);
    await useDevices.getState().load();
  };
  return (
    <StepDialog
      topic={topic}
      title={p.alone.title(isolated(topicName))}
      does={[{ icon: UserMinus, text: p.alone.removes }]}
      cannot={p.alone.shutsOut}
      verb={p.alone.do}
      act={act}
      done={(now) => now.private.return.alone.done}
      failed={p.failed}
      onClose={onClose}
    />
  );
}

export function ReturnDialog({ topic, onClose }: { topic: string; onClose: () => void }) {
  const topicName = useTopicName(topic);
  const p = useText().private.return;
  const act = async () => {
    const joined = await useTopics.getState().returnAsOwner(topic);
    if ("code" in joined) throw new ipc.CommandFailed(joined);
    await useDevices.getState().load();
  };
  return (
    <StepDialog
      topic={topic}
      title={p.title(isolated(topicName))}
      does={[
        { icon: KeyRound, text: p.joins },
        { icon: UserMinus, text: p.removes },
      ]}
      cannot={p.waits}
      verb={p.do}
      act={act}
      done={(now) => now.private.return.begun}
      failed={p.failed}
      onClose={onClose}
    />
  );
}

type RemoveLeftProps = { topic: string; author: AuthorView; onClose: () => void };

export function RemoveLeftDialog({ topic, author, onClose }: RemoveLeftProps) {
  const topicName = useTopicName(topic);
  const p = useText().private.removal;
  const name = isolated(nameOf(author));
  return (
    <StepDialog
      topic={topic}
      title={p.title(name, isolated(topicName))}
      does={[
        { icon: KeyRound, text: p.endsKey(name) },
        { icon: UserPlus, text: p.endsInvites },
        { icon: Eye, text: p.seen(name) },
      ]}
      cannot={p.again(name)}
      verb={p.remove(name)}
      act={() => ipc.removeMember(topic, author.pubkey)}
      done={(now) => now.private.removal.doneHere(name)}
      failed={p.failed}
      onClose={onClose}
    />
  );
}
