// The one screen for inviting: the people whom the user knows, an invite to hand over, and all other invites.
// Nothing is made before the button is pressed, because all members may see the invite in the log.
import { useState } from "react";
import { Button } from "../../components/Button";
import { Details } from "../../components/Details";
import { Dialog } from "../../components/Dialog";
import { Field } from "../../components/Field";
import { isComposing } from "../../components/focus";
import { ErrorNotice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { isolated, titleOf } from "../../domain/names";
import { useLanguage, useText } from "../../i18n";
import { meaningOf } from "../../i18n/errors";
import type { TopicView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { isPastItsEnd, makeInvite } from "../../stores/private/invites";
import { awaitTrial } from "../../stores/private/mailbox";
import { useRoster, useRosterOf } from "../../stores/private/roster";
import { BeforeInvite } from "../mailbox/BeforeInvite";
import { InviteKnown } from "./InviteKnown";
import { InviteList } from "./InviteList";
import { LockedTitle } from "./LockedTitle";
import { MadeInvite } from "./MadeInvite";
import { useHindrance } from "./useHindrance";

const HOUR_MS = 3_600_000;
const SPANS = { hour: HOUR_MS, day: 24 * HOUR_MS, week: 7 * 24 * HOUR_MS } as const;

type Choice = { isOnce: boolean; span: keyof typeof SPANS; label: string };

const USUAL: Choice = { isOnce: true, span: "week", label: "" };

export function InviteDialog({ topic, onClose }: { topic: TopicView; onClose: () => void }) {
  const t = useText();
  const p = t.private.invite;
  const language = useLanguage();
  const why = useHindrance(topic);
  const invites = useRosterOf(topic.id)?.invites ?? [];
  const own = useOwn()?.pubkey;
  const [choice, setChoice] = useState(USUAL);
  // The id of the invite on screen: at first the newest open one that this device made.
  const [shown, setShown] = useState(
    () =>
      invites.findLast(
        (one) => one.by.pubkey === own && one.words !== undefined && !isPastItsEnd(one),
      )?.id ?? null,
  );
  const [reason, setReason] = useState<string | null>(null);
  const { isBusy, error, ask } = useAsking();
  const show = (id: string | null, because: string | null = null) => {
    setShown(id);
    setReason(because);
    setChoice(USUAL);
  };
  const makeFor = (name: string | null) =>
    void ask(() =>
      useRoster.getState().change(topic.id, async () => {
        // After a failure the user chooses between another trial and an invite that needs a meeting.
        if (!(await awaitTrial(topic.id))) return;
        const label = choice.label.trim() === "" ? null : choice.label.trim();
        const isOnce = choice.isOnce || name !== null;
        const id = await makeInvite(topic.id, isOnce, SPANS[choice.span], label);
        show(id, name === null ? null : t.moves.noSafeTopic(name));
      }),
    );
  const make = () => {
    makeFor(null);
  };
  const isMaking = why === null && shown === null;
  const footer = isMaking ? (
    <>
      <Button onClick={onClose}>{t.close}</Button>
      <Button look="main" data-first-focus aria-busy={isBusy} onClick={make}>
        {isBusy ? p.making : p.make}
      </Button>
    </>
  ) : (
    <>
      {why === null ? <Button onClick={() => show(null)}>{p.another}</Button> : null}
      <Button data-first-focus onClick={onClose}>
        {p.done}
      </Button>
    </>
  );
  const title = titleOf(topic);
  return (
    <Dialog
      // The pressed button goes, so the dialog takes the focus anew.
      key={shown}
      title={<LockedTitle text={p.title(isolated(title))} name={title} />}
      onClose={onClose}
      footer={footer}
    >
      {why === null ? null : <p className="dialog-text">{why}</p>}
      {reason === null ? null : <p className="dialog-text">{reason}</p>}
      {isMaking ? (
        <>
          <InviteKnown topic={topic.id} onNoSafeTopic={makeFor} />
          <p className="dialog-text">{p.howTo}</p>
          <Details label={p.options}>
            <Options choice={choice} setChoice={setChoice} onEnter={make} />
          </Details>
          <BeforeInvite topic={topic} />
        </>
      ) : null}
      {shown === null ? null : <MadeInvite topic={topic} id={shown} />}
      {error === null ? null : (
        <ErrorNotice error={error} title={p.notMade(meaningOf(error, language))} />
      )}
      <InviteList topic={topic.id} without={shown} onShow={show} />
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
