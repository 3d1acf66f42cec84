// A topic without posts: says who is there, and offers the first step.
import { UserPlus } from "lucide-react";
import { Button } from "../../components/Button";
import { isMember, secretDigits } from "../../domain/groups";
import { isNotes, isolated, nameOf, titleOf } from "../../domain/names";
import { daysOf } from "../../domain/timer";
import { useText } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { useView } from "../../stores/app/view";

type EmptyProps = { topic: TopicView; isAlone: boolean; onWrite: () => void };

export function EmptyTimeline({ topic, isAlone, onWrite }: EmptyProps) {
  const t = useText();
  const { talk } = topic;
  const name = titleOf(topic);
  if (topic.visibility === "private" && !isMember(topic)) {
    return (
      <div className="empty">
        <LooseThread isTied={false} />
      </div>
    );
  }
  // Its messages may all have disappeared, so the next one need not be the first.
  if (topic.timer !== undefined) {
    return (
      <div className="empty">
        <LooseThread isTied={!isAlone} />
        <h2 className="heading">{t.timer.noMessages}</h2>
        <p>{t.timer.whyEmpty(daysOf(topic.timer.duration_ms))}</p>
      </div>
    );
  }
  if (isNotes(topic)) {
    return (
      <div className="empty">
        <h2 className="heading">{name}</h2>
        <p>{t.messages.notes.empty}</p>
      </div>
    );
  }
  if (talk?.has_come === false && !talk.is_over) {
    return (
      <div className="empty">
        <LooseThread isTied={false} />
        <h2 className="heading">{t.inbox.sayHello(isolated(nameOf(talk.with)))}</h2>
        <p>{t.inbox.sayHelloText}</p>
        <div className="empty-actions">
          <Button look="main" onClick={onWrite}>
            {t.writeFirst}
          </Button>
        </div>
      </div>
    );
  }
  if (isAlone && topic.visibility === "private" && talk === undefined) {
    const digits = secretDigits(topic);
    return (
      <div className="empty">
        <LooseThread isTied={false} />
        <h2 className="heading">{t.onlyYou(isolated(name))}</h2>
        <p>{digits === null ? t.private.onlyYouText : t.private.sharedSecret.compare(digits)}</p>
        <div className="empty-actions">
          <Button
            look="main"
            icon={<UserPlus size={14} strokeWidth={2} aria-hidden="true" />}
            onClick={() => {
              useView.getState().setOverlay({ kind: "invite", topic: topic.id });
            }}
          >
            {t.private.inviteSomebody}
          </Button>
          <Button onClick={onWrite}>{t.writeFirst}</Button>
        </div>
      </div>
    );
  }
  if (talk !== undefined) {
    return (
      <div className="empty">
        <LooseThread isTied={!talk.is_over} />
        <h2 className="heading">{t.conversation.emptyTalk(isolated(name))}</h2>
      </div>
    );
  }
  return (
    <div className="empty">
      <LooseThread isTied={!isAlone} />
      <h2 className="heading">{(isAlone ? t.onlyYou : t.nothingYet)(isolated(name))}</h2>
      <p>{isAlone ? t.onlyYouText : t.nothingYetText}</p>
      <div className="empty-actions">
        <Button look="main" onClick={onWrite}>
          {t.writeFirst}
        </Button>
        {isAlone ? (
          <Button
            onClick={() => {
              useView.getState().openTab("connection");
            }}
          >
            {t.whyAlone}
          </Button>
        ) : null}
      </div>
    </div>
  );
}

function LooseThread({ isTied }: { isTied: boolean }) {
  return (
    <svg className="loose-thread" width="104" height="24" viewBox="0 0 104 24" aria-hidden="true">
      <circle className="path-end" cx="4" cy="12" r="4" />
      <path d="M4 12C22 12 26 5 38 5S54 16 63 15" />
      <path
        className={isTied ? "" : "loose-end"}
        d="M66 14.5C76 13 84 12 96 12"
        strokeDasharray={isTied ? "0" : "4 4"}
      />
      <circle
        className={isTied ? "path-end" : "loose-ring"}
        cx="100"
        cy="12"
        r={isTied ? 4 : 3.2}
      />
    </svg>
  );
}
