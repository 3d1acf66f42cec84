// Shows a post again, with words or without, in its topic or in another one. Says before who can read it.
import { useState } from "react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Form } from "../../components/Form";
import { ErrorNotice } from "../../components/Notice";
import { Quoted } from "../../components/post/QuoteBox";
import { SecretNotice } from "../../components/SecretNotice";
import { SendAnyway } from "../../components/SendAnyway";
import { TargetTimer } from "../../components/TimerLine";
import { isMember } from "../../domain/groups";
import { timerOf } from "../../domain/timer";
import { useText } from "../../i18n";
import type { PostView } from "../../ipc/bindings";
import { sendQuote } from "../../stores/writing/quotes";
import { useTopic, useTopics } from "../../stores/topics/topics";
import type { UnsentQuote } from "../../stores/app/view";

type QuoteDialogProps = {
  topic: string;
  post: PostView;
  unsent: UnsentQuote | undefined;
  onClose: () => void;
};

export function QuoteDialog({ topic, post, unsent, onClose }: QuoteDialogProps) {
  const t = useText();
  const topics = useTopics((store) => store.topics);
  const source = useTopic(topic);
  const isPrivate = source?.visibility === "private";
  const [into, setInto] = useState(unsent?.into ?? topic);
  const [words, setWords] = useState(unsent?.words ?? "");
  const target = useTopic(into);
  const isRepost = words.trim() === "";
  // What stands in a private topic stays there.
  const others = isPrivate
    ? []
    : topics.filter((one) => one.id !== topic && (one.visibility === "public" || isMember(one)));
  const isShared = (name: string) => topics.filter((one) => one.name === name).length > 1;
  const send = (allowsSecret = false) => {
    onClose();
    void sendQuote(
      { topic, post, words: words.trim(), into, timerMs: timerOf(target) },
      allowsSecret,
    );
  };
  return (
    <Dialog
      isNarrow
      title={t.quote.title}
      onClose={onClose}
      isUnsaved={!isRepost}
      footer={(leave) => (
        <>
          <TargetTimer topic={target} />
          <Button onClick={leave}>{t.cancel}</Button>
          <Button
            look="main"
            onClick={() => {
              send();
            }}
          >
            {isRepost ? t.quote.repost : t.quote.quote}
          </Button>
        </>
      )}
    >
      <Form
        onSubmit={() => send()}
        onKeyDown={(event) => {
          if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
          event.preventDefault();
          send();
        }}
      >
        <label className="setting-label" htmlFor="quote-words">
          {t.quote.words}
        </label>
        <textarea
          id="quote-words"
          className="input quote-words"
          rows={3}
          value={words}
          data-first-focus
          aria-describedby="quote-words-help"
          onChange={(event) => {
            setWords(event.target.value);
          }}
          autoComplete="off"
        />
        <p id="quote-words-help" className="help">
          {t.quote.wordsHelp}
        </p>
        <Quoted
          topic={topic}
          from={into === topic ? null : (source?.name ?? null)}
          post={post}
          isFixed
        />
        <label className="setting-label quote-into" htmlFor="quote-into">
          {t.quote.into}
        </label>
        <select
          id="quote-into"
          className="input"
          value={into}
          disabled={others.length === 0}
          aria-describedby="quote-into-help"
          onChange={(event) => {
            setInto(event.target.value);
          }}
        >
          {[...(source === undefined ? [] : [source]), ...others].map((one) => (
            <option key={one.id} value={one.id}>
              {isShared(one.name) && one.visibility === "private"
                ? t.private.named(one.name)
                : one.name}
            </option>
          ))}
        </select>
        <p id="quote-into-help" className="help">
          {isPrivate
            ? t.quote.staysPrivate
            : target?.visibility === "private"
              ? t.quote.readByMembers
              : t.publicComposer}
        </p>
      </Form>
      {unsent?.error == null ? null : (
        <ErrorNotice
          error={unsent.error}
          title={t.quote.notSent}
          actions={<SendAnyway error={unsent.error} topic={into} send={send} />}
        />
      )}
      {unsent?.secret == null ? null : (
        <SecretNotice
          secret={unsent.secret}
          onSend={() => {
            send(true);
          }}
        />
      )}
    </Dialog>
  );
}
