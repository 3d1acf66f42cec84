// Above the posts: who has joined by the user's invite, and which invites have to be sent again.
// Must never say that kukuri may be closed while any change of this device is not in the mailbox.
import { useState } from "react";
import { Button, LinkButton } from "../../components/Button";
import { ErrorNotice, Notice } from "../../components/Notice";
import { Told } from "../../components/Told";
import { useAsking } from "../../components/useAsking";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AuthorView, TopicId, TopicView } from "../../ipc/bindings";
import { isStrings, keep, kept } from "../../stores/app/storage";
import { useView } from "../../stores/app/view";
import { useUnheard } from "../../stores/private/unheard";
import { useTopics } from "../../stores/topics/topics";
import { called } from "./usePersons";

type NewsProps = { topic: TopicView; onDismissed: () => void };

export function InviteNews({ topic, onDismissed }: NewsProps) {
  const news = topic.invite_news;
  if (news === undefined) return null;
  const common = { topic: topic.id, onDismissed };
  return (
    <>
      {news.admitted.length === 0 ? null : (
        <Admitted topic={topic.id} people={news.admitted} isInMailbox={news.is_in_mailbox} />
      )}
      {news.outdated.length === 0 ? null : <Outdated {...common} invites={news.outdated} />}
      <ShutOut {...common} people={news.shut_out} />
    </>
  );
}

type AdmittedProps = { topic: TopicId; people: readonly AuthorView[]; isInMailbox: boolean };

/** An admission is an unheard change too. This notice stands for all of them, in place of `Unheard`. */
function Admitted({ topic, people, isInMailbox }: AdmittedProps) {
  const t = useText();
  const { news: p, words } = t.joiningByInvite;
  const hasUnsentChange = useUnheard(({ topics }) =>
    topics.some((one) => one.topic_id === topic && one.is_in_mailbox !== true),
  );
  const canClose = isInMailbox && !hasUnsentChange;
  return (
    <div className="timeline-notice" role="status">
      <Notice kind={canClose ? "info" : "warn"}>
        <p>
          <Told text={p.admitted(people.map((person) => called(person, t)))} />
        </p>
        <p>{canClose ? p.inMailbox : p.keepRunning}</p>
        <LinkButton onClick={() => useView.getState().setOverlay({ kind: "words", topic })}>
          {words.compare}
        </LinkButton>
      </Notice>
    </div>
  );
}

type PartProps = { topic: TopicId; onDismissed: () => void };

function Outdated({ topic, invites, onDismissed }: PartProps & { invites: readonly string[] }) {
  const p = useText().joiningByInvite.news;
  const { error, ask } = useAsking();
  const dismiss = async () => {
    for (const invite of invites) await ipc.revokeInvite(topic, invite);
    onDismissed();
    useTopics.getState().refresh();
  };
  return (
    <div className="timeline-notice">
      <InviteAgain
        topic={topic}
        text={p.outdated(invites.length)}
        onDismiss={() => void ask(dismiss)}
      />
      {error === null ? null : <ErrorNotice error={error} />}
    </div>
  );
}

/** The node names them for weeks. An admin who meant to shut them out dismisses that in this window or browser. */
function ShutOut({ topic, people, onDismissed }: PartProps & { people: readonly AuthorView[] }) {
  const t = useText();
  const key = `shut-out.${topic}`;
  const [dismissed, setDismissed] = useState(() => kept(key, isStrings, []));
  const shown = people.filter(({ pubkey }) => !dismissed.includes(pubkey));
  if (shown.length === 0) return null;
  const dismiss = () => {
    const all = people.map(({ pubkey }) => pubkey);
    keep(key, all);
    setDismissed(all);
    onDismissed();
  };
  const text = t.joiningByInvite.news.shutOut(shown.map((person) => called(person, t)));
  return (
    <div className="timeline-notice">
      <InviteAgain topic={topic} text={text} onDismiss={dismiss} />
    </div>
  );
}

type InviteAgainProps = { topic: TopicId; text: string; onDismiss: () => void };

function InviteAgain({ topic, text, onDismiss }: InviteAgainProps) {
  const t = useText();
  return (
    <Notice kind="warn">
      <p>
        <Told text={text} />
      </p>
      <div className="notice-actions">
        <Button
          size="small"
          onClick={() => useView.getState().setOverlay({ kind: "invite", topic })}
        >
          {t.private.removal.newInvite}
        </Button>
        <Button size="small" look="quiet" onClick={onDismiss}>
          {t.mailbox.dismiss}
        </Button>
      </div>
    </Notice>
  );
}
