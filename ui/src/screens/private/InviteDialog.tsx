// Invites somebody whom the user knows, or makes an invite to hand over. Nothing is made before the button is
// pressed, because all members see each invite in the log.
import { useState } from "react";
import { Button } from "../../components/Button";
import { Details } from "../../components/Details";
import { Dialog } from "../../components/Dialog";
import { Field } from "../../components/Field";
import { isComposing } from "../../components/focus";
import { ErrorNotice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { useLanguage, useText } from "../../i18n";
import { meaningOf } from "../../i18n/errors";
import * as ipc from "../../ipc";
import type { TicketView, TopicView } from "../../ipc/bindings";
import { useRoster } from "../../stores/private/roster";
import { InviteKnown } from "./InviteKnown";
import { useInviteMessage } from "./inviteMessage";
import { InviteTitle, MadeInvite } from "./MadeInvite";
import { useHindrance } from "./useHindrance";

const HOUR_MS = 3_600_000;
export const SPANS = { hour: HOUR_MS, day: 24 * HOUR_MS, week: 7 * 24 * HOUR_MS } as const;

type Choice = { isOnce: boolean; span: keyof typeof SPANS; label: string };

export function InviteDialog({ topic, onClose }: { topic: TopicView; onClose: () => void }) {
  const t = useText();
  const p = t.private.invite;
  const language = useLanguage();
  const why = useHindrance(topic);
  const messageOf = useInviteMessage(topic);
  const [choice, setChoice] = useState<Choice>({ isOnce: true, span: "day", label: "" });
  const [invite, setInvite] = useState<TicketView | null>(null);
  const { isBusy, error, ask } = useAsking();
  const [reason, setReason] = useState<string | null>(null);
  const makeFor = (name: string | null) =>
    void ask(() =>
      useRoster.getState().change(topic.id, async () => {
        const label = choice.label.trim() === "" ? null : choice.label.trim();
        const isOnce = choice.isOnce || name !== null;
        setReason(name === null ? null : t.moves.noSafeTopic(name));
        setInvite(await ipc.makeInvite(topic.id, isOnce, SPANS[choice.span], label));
      }),
    );
  const make = () => {
    makeFor(null);
  };
  if (invite !== null) {
    const message = messageOf(invite.ticket);
    return <MadeInvite {...{ topic, invite, message, reason, onClose }} hasCode />;
  }
  const footer =
    why === null ? (
      <>
        <Button onClick={onClose}>{t.cancel}</Button>
        <Button look="main" data-first-focus aria-busy={isBusy} onClick={make}>
          {isBusy ? p.making : p.make}
        </Button>
      </>
    ) : (
      <Button look="main" data-first-focus onClick={onClose}>
        {p.done}
      </Button>
    );
  return (
    <Dialog isNarrow title={<InviteTitle topic={topic} />} onClose={onClose} footer={footer}>
      {why === null ? (
        <>
          <InviteKnown topic={topic.id} onNoSafeTopic={makeFor} />
          <p className="dialog-text">{choice.isOnce ? p.warning : p.warningMany}</p>
          <Details label={p.options}>
            <Options choice={choice} setChoice={setChoice} onEnter={make} />
          </Details>
        </>
      ) : (
        <p className="dialog-text">{why}</p>
      )}
      {error === null ? null : (
        <ErrorNotice error={error} title={p.notMade(meaningOf(error, language))} />
      )}
    </Dialog>
  );
}

type OptionsProps = { choice: Choice; setChoice: (choice: Choice) => void; onEnter: () => void };

function Options({ choice, setChoice, onEnter }: OptionsProps) {
  const p = useText().private.invite;
  return (
    <div className="invite-choice">
      <fieldset>
        <legend className="setting-label">{p.who}</legend>
        <div className="picks">
          {[true, false].map((isOnce) => (
            <label key={String(isOnce)} className="pick">
              <input
                type="radio"
                name="invite-kind"
                checked={choice.isOnce === isOnce}
                onChange={() => {
                  setChoice({ ...choice, isOnce });
                }}
              />
              <strong>{isOnce ? p.once : p.many}</strong>
            </label>
          ))}
        </div>
      </fieldset>
      <fieldset>
        <legend className="hidden-text">{p.lasts}</legend>
        <div className="segments">
          {(["hour", "day", "week"] as const).map((span) => (
            <label key={span} className="segment">
              <input
                type="radio"
                className="hidden-text"
                name="invite-span"
                checked={choice.span === span}
                onChange={() => {
                  setChoice({ ...choice, span });
                }}
              />
              {p.spans[span]}
            </label>
          ))}
        </div>
      </fieldset>
      <Field
        label={p.label}
        placeholder={p.labelExample}
        help={p.labelHelp}
        value={choice.label}
        onText={(label) => {
          setChoice({ ...choice, label });
        }}
        onKeyDown={(event) => {
          if (event.key !== "Enter" || isComposing(event.nativeEvent)) return;
          event.preventDefault();
          onEnter();
        }}
      />
    </div>
  );
}
