// Sends the user's own copy of a message, or of one of its files. The node says what needs asking first.
import { useEffect, useEffectEvent, useState, type ReactNode } from "react";
import { Check } from "lucide-react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Face } from "../../components/Face";
import { Field } from "../../components/Field";
import { Name, NameKey } from "../../components/Name";
import { ErrorNotice, Notice } from "../../components/Notice";
import { SendAnyway } from "../../components/SendAnyway";
import { TargetTimer } from "../../components/TimerLine";
import { NotesPicture, TopicPicture } from "../../components/TopicPicture";
import { useAsking } from "../../components/useAsking";
import { filesOf } from "../../domain/files";
import { folded } from "../../domain/folded";
import { isMember } from "../../domain/groups";
import { isNotes, isolated, nameOf, titleOf } from "../../domain/names";
import { textOf } from "../../domain/post";
import { timerOf } from "../../domain/timer";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AuthorView, FileView, PostView, TopicView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { knownPeople, useContacts, useHasNamesake } from "../../stores/people/contacts";
import { mayTalkTo, requestTalk } from "../../stores/private/requests";
import { isTouch } from "../../stores/app/device";
import { availabilityOf, fetchFile, useFiles } from "../../stores/files/files";
import { partsOf } from "../../stores/posts/parts";
import { enqueue } from "../../stores/writing/outbox";
import { useToasts, whileIn } from "../../stores/app/toasts";
import { useTopicName, useTopics } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";

/** Where a copy goes: a topic, or the talk with a person, which may not exist yet. That with oneself is the notes. */
export type Target = { name: string } & ({ topic: string } | { person: AuthorView });

const keyOf = (target: Target) => ("topic" in target ? target.topic : target.person.pubkey);

/** The target's topic, which is begun if need be. Null if the user must answer that person or a question first. */
export async function topicOf(target: Target): Promise<string | null> {
  if ("topic" in target) return target.topic;
  return (await mayTalkTo(target.person)) ? ((await requestTalk(target.person))?.id ?? null) : null;
}

/** The target's topic, if it exists already. */
function findTopic(topics: readonly TopicView[], target: Target): TopicView | undefined {
  if ("topic" in target) return topics.find(({ id }) => id === target.topic);
  return topics.find(
    (topic) => topic.talk?.with.pubkey === target.person.pubkey && isWritable(topic),
  );
}

type Consent = { to_public: boolean; with_location: boolean };
type Step = "choosing" | "fetching" | keyof Consent;

const QUESTIONS: Partial<Record<string, Step>> = {
  forward_to_public: "to_public",
  location_in_file: "with_location",
};

type ForwardProps = { topic: string; post: PostView; file: FileView | null; onClose: () => void };

export function ForwardDialog({ topic, post, file, onClose }: ForwardProps) {
  const t = useText();
  const f = t.messages.forward;
  const [into, setInto] = useState<Target | null>(null);
  const [step, setStep] = useState<Step>("choosing");
  const [consent, setConsent] = useState<Consent>({ to_public: false, with_location: false });
  /** The timer at the last press of the button. A copy that waits for its files goes with this one. */
  const [shownTimerMs, setShownTimerMs] = useState(0);
  const { isBusy, error, ask } = useAsking();
  const from = useTopicName(topic);
  const intoName = into?.name ?? "";
  const intoTopic = useTopics(({ topics }) =>
    into === null ? undefined : findTopic(topics, into),
  );
  const [parts] = useState(() => (file === null ? partsOf(topic, post) : [post]));
  /** How many of the parts have gone to `into`. A question or a failure may come between two of them. */
  const [sentCount, setSentCount] = useState(0);
  const files = parts.flatMap((part) => filesToCopy(part, file));
  const isHere = (one: FileView) => availabilityOf(topic, one).state === "here";
  const fetchAll = async () =>
    (await Promise.all(files.map(({ id }) => fetchFile(topic, id)))).every(Boolean);
  const send = (given: Consent, timerMs: number) =>
    ask(async () => {
      if (into === null) return null;
      setConsent(given);
      setShownTimerMs(timerMs);
      const target = await topicOf(into);
      if (target === null) return null;
      // The node checks one part at a time, and would send the first although the files of the second are missing.
      if (parts.length > 1 && !files.every(isHere)) {
        if (await fetchAll()) setStep("fetching");
        return null;
      }
      try {
        const choice = { file: file?.id ?? null, ...given, timer_ms: timerMs };
        for (const { event } of parts.slice(sentCount)) {
          await enqueue(() => ipc.forward(topic, event.id, target, choice), target);
          setSentCount((count) => count + 1);
        }
      } catch (thrown) {
        const failed = ipc.errorOf(thrown);
        const fetches = failed.code === "file_not_here" && step !== "fetching";
        const isComing = fetches && (await fetchAll());
        const next = isComing ? "fetching" : QUESTIONS[failed.problem.kind];
        setStep(next ?? "choosing");
        return next === undefined ? failed : null;
      }
      // The user may have closed this dialog and opened another.
      if (useView.getState().overlay?.kind === "forward") onClose();
      sayForwarded(target, isolated(intoName));
      return null;
    });
  const areHere = useFiles(() => files.every(isHere));
  const sendFetched = useEffectEvent(() => void send(consent, shownTimerMs));
  const isReady = step === "fetching" && areHere && !isBusy;
  useEffect(() => {
    if (isReady) sendFetched();
  }, [isReady]);

  const question =
    step === "to_public"
      ? [f.publicTitle, f.publicText(isolated(from), isolated(intoName)), f.publicDo]
      : step === "with_location"
        ? [f.locationTitle, f.locationText, f.locationDo]
        : null;
  return (
    <Dialog
      // A question takes the focus anew, so that a second Enter does not answer it.
      key={step}
      isNarrow
      title={question?.[0] ?? f.title}
      onClose={onClose}
      footer={
        <>
          <TargetTimer topic={intoTopic} />
          <Button onClick={onClose}>{t.cancel}</Button>
          <Button
            look={question === null ? "main" : "danger"}
            disabled={into === null || isBusy || step === "fetching"}
            onClick={({ detail }) => {
              // Nor does the second half of a double click.
              if (detail > 1) return;
              const given = question === null ? consent : { ...consent, [step]: true };
              void send(given, timerOf(intoTopic));
            }}
          >
            {question?.[2] ?? f.item}
          </Button>
        </>
      }
    >
      {question !== null ? (
        <p className="dialog-text">{question[1]}</p>
      ) : step === "fetching" ? (
        <Notice kind="info">{f.fetching}</Notice>
      ) : (
        <Targets
          chosen={into}
          onChoose={(target) => {
            if (into !== null && keyOf(into) === keyOf(target)) return;
            setInto(target);
            setSentCount(0);
            setConsent({ to_public: false, with_location: false });
          }}
        />
      )}
      {sentCount === 0 || isBusy ? null : (
        <Notice kind="warn">
          {f.partly(
            parts.slice(0, sentCount).flatMap(filesOf).length,
            parts.flatMap(filesOf).length,
          )}
        </Notice>
      )}
      {error === null ? null : (
        <ErrorNotice
          error={error}
          title={f.failed}
          actions={
            <SendAnyway
              error={error}
              topic={intoTopic?.id}
              send={() => void send(consent, timerOf(intoTopic))}
            />
          }
        />
      )}
    </Dialog>
  );
}

/** A video goes with its poster, and a repost stands for its original. */
function filesToCopy(post: PostView, only: FileView | null): FileView[] {
  const all = post.files ?? (textOf(post) === "" ? post.quote?.post?.files : undefined) ?? [];
  return all.filter(({ n }) => only === null || n === only.n || n === only.poster);
}

function sayForwarded(topic: string, name: string): void {
  useTopics.getState().refresh();
  const { screen, topic: source } = useView.getState();
  useToasts.getState().show({
    kind: "done",
    ...(screen === "topic" && source !== null && { lasts: whileIn(source) }),
    text: (t) => t.messages.forward.sent(name),
    action: {
      label: (t) => t.open,
      run: () => {
        useView.getState().openTopic(topic);
      },
    },
  });
}

const isWritable = (topic: TopicView) =>
  topic.visibility === "public" ||
  (isMember(topic) && topic.replaced === undefined && topic.talk?.is_over !== true);

type TargetsProps = { chosen: Target | null; help?: string; onChoose: (target: Target) => void };

export function Targets({ chosen, help, onChoose }: TargetsProps) {
  const { forward: f, notes } = useText().messages;
  const topics = useTopics((store) => store.topics);
  const people = knownPeople(useContacts((store) => store.contacts));
  const own = useOwn();
  const [words, setWords] = useState("");
  const row = (target: Target, picture: ReactNode, label: ReactNode) => {
    const isChosen = chosen !== null && keyOf(chosen) === keyOf(target);
    // What is chosen stays in sight.
    if (!isChosen && !folded(target.name).includes(folded(words.trim()))) return [];
    return [
      <li key={keyOf(target)}>
        <button
          type="button"
          className="member"
          aria-pressed={isChosen}
          onClick={() => {
            onChoose(target);
          }}
        >
          {picture}
          <span className="grow">{label}</span>
          {isChosen ? <Check size={18} aria-hidden="true" /> : null}
        </button>
      </li>,
    ];
  };
  const open = topics.filter((topic) => isWritable(topic) && !isNotes(topic));
  const inTalks = new Set(open.map(({ talk }) => talk?.with.pubkey));
  const rows = [
    ...(own === null
      ? []
      : row(
          { name: notes.title, person: own },
          <NotesPicture size={32} />,
          <span className="member-head">
            <span className="name">{notes.title}</span>
          </span>,
        )),
    ...open.flatMap((one) =>
      row(
        { name: titleOf(one), topic: one.id },
        <TopicPicture topic={one} size={32} />,
        <TargetName topic={one} />,
      ),
    ),
    ...people
      .filter(({ author }) => !inTalks.has(author.pubkey))
      .flatMap(({ author, has_namesake }) =>
        row(
          { name: nameOf(author), person: author },
          <Face pubkey={author.pubkey} size={32} />,
          <span className="member-head">
            <Name author={author} />
            {has_namesake ? <NameKey author={author} /> : null}
          </span>,
        ),
      ),
  ];
  return (
    <>
      <Field
        label={f.find}
        isLabelHidden
        placeholder={f.find}
        value={words}
        onText={setWords}
        help={rows.length > 0 ? (help ?? f.asYours) : f.nothing}
        // A phone's keyboard would hide the list.
        data-first-focus={isTouch() ? undefined : true}
      />
      <ul className="forward-targets">{rows}</ul>
    </>
  );
}

function TargetName({ topic }: { topic: TopicView }) {
  const f = useText().messages.forward;
  const person = topic.talk?.with;
  const isNamesake = useHasNamesake(person?.pubkey);
  return (
    <>
      <span className="member-head">
        <bdi className="name ellipsis">{titleOf(topic)}</bdi>
        {person !== undefined && isNamesake ? <NameKey author={person} /> : null}
      </span>
      {topic.visibility === "public" ? <span className="member-remark">{f.isPublic}</span> : null}
    </>
  );
}
