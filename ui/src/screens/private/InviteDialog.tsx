// Makes an invite and shows it: as a code, as a text, as a file, with the words to compare. Nothing
// is made before the button is pressed, because all members see each invite in the log.
import { useEffect, useRef, useState, type ReactNode } from "react";
import { Copy, Download } from "lucide-react";
import { Button } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { Dialog } from "../../components/Dialog";
import { Field } from "../../components/Field";
import { isComposing, moveFocus } from "../../components/focus";
import { ErrorNotice, Notice } from "../../components/Notice";
import { KnotSign } from "../../components/signs/KnotSign";
import { QrCode } from "../../components/signs/QrCode";
import { isArrival } from "../../domain/changes";
import { isolated, titleOf } from "../../domain/names";
import { moment } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import { meaningOf } from "../../i18n/errors";
import * as ipc from "../../ipc";
import type { AppError, TicketView, TopicView } from "../../ipc/bindings";
import { useRoster, useRosterOf } from "../../stores/private/roster";
import { useToasts } from "../../stores/app/toasts";
import { HeardLine, useHeard } from "./Heard";
import { InviteKnown } from "./InviteKnown";
import { LockedTitle } from "./LockedTitle";
import { SafetyWords } from "./SafetyWords";
import { useHindrance } from "./useHindrance";
import { called } from "./usePersons";

const HOUR_MS = 3_600_000;
export const SPANS = { hour: HOUR_MS, day: 24 * HOUR_MS, week: 7 * 24 * HOUR_MS } as const;
type Span = keyof typeof SPANS;

type Choice = { isOnce: boolean; span: Span; label: string };
type Made = TicketView & { choice: Choice };

type InviteProps = { topic: TopicView; onClose: () => void };

export function InviteDialog({ topic, onClose }: InviteProps) {
  const t = useText();
  const why = useHindrance(topic);
  const title = (
    <LockedTitle text={t.private.invite.title(isolated(titleOf(topic)))} name={titleOf(topic)} />
  );
  if (why === null) return <Making topic={topic.id} title={title} onClose={onClose} />;
  return (
    <Dialog
      isNarrow
      title={title}
      onClose={onClose}
      footer={
        <Button look="main" data-first-focus onClick={onClose}>
          {t.private.invite.done}
        </Button>
      }
    >
      <p className="dialog-text">{why}</p>
    </Dialog>
  );
}

type MakingProps = { topic: string; title: ReactNode; onClose: () => void };

function Making({ topic, title, onClose }: MakingProps) {
  const t = useText();
  const p = t.private.invite;
  const language = useLanguage();
  const [choice, setChoice] = useState<Choice>({ isOnce: true, span: "day", label: "" });
  const [made, setMade] = useState<Made | null>(null);
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState<{ title: string; error: AppError } | null>(null);
  const copy = useRef<HTMLButtonElement>(null);
  const { isOver, sentence } = useStanding(topic, made);
  const heard = useHeard(topic, made === null || isOver ? null : made.id);
  const isOther =
    made !== null &&
    (made.choice.isOnce !== choice.isOnce ||
      made.choice.span !== choice.span ||
      made.choice.label !== choice.label) &&
    !isOver;
  const until = made !== null && !isOther ? Date.parse(made.expires_at ?? "") : null;
  const end = moment(until ?? Date.now() + SPANS[choice.span], Date.now(), language);
  const { change } = useRoster.getState();

  useEffect(() => {
    if (made !== null) moveFocus(copy.current);
  }, [made]);

  const takeBack = async (id: string): Promise<boolean> => {
    const failed = await change(topic, () => ipc.takeBackInvite(topic, id));
    if (failed !== null) setError({ title: p.notTakenBack, error: failed });
    return failed === null;
  };
  const make = async () => {
    if (isBusy) return;
    setBusy(true);
    setError(null);
    if (made === null || isOver || (await takeBack(made.id))) {
      const failed = await change(topic, async () => {
        const label = choice.label.trim() === "" ? null : choice.label.trim();
        const ticket = await ipc.makeInvite(topic, choice.isOnce, SPANS[choice.span], label);
        setMade({ ...ticket, choice });
      });
      if (failed !== null) {
        setError({ title: p.notMade(meaningOf(failed, language)), error: failed });
      }
    }
    setBusy(false);
  };
  const save = async (ticket: string) => {
    const { show } = useToasts.getState();
    try {
      const path = await ipc.saveInvite(ticket);
      show({ kind: "done", text: (now) => now.private.invite.saved(path), key: "invite-file" });
    } catch (thrown) {
      const text = (now: typeof t) => now.private.invite.notSaved;
      show({ kind: "error", text, error: ipc.errorOf(thrown) });
    }
  };
  const makeButton = (
    <Button look="main" data-first-focus aria-busy={isBusy} onClick={() => void make()}>
      {isBusy ? p.making : made === null ? p.make : p.makeNew}
    </Button>
  );
  return (
    <Dialog
      title={title}
      onClose={onClose}
      footer={
        made === null ? (
          <>
            <Button onClick={onClose}>{t.cancel}</Button>
            {makeButton}
          </>
        ) : (
          <>
            <span className="invite-state grow" role="status">
              <KnotSign kind={isOver ? "done" : "waiting"} />
              {sentence}
            </span>
            {isOver ? null : (
              <Button look="danger" onClick={() => void takeBack(made.id)}>
                {p.takeBack}
              </Button>
            )}
            <Button onClick={onClose}>{p.done}</Button>
          </>
        )
      }
    >
      {made === null ? <InviteKnown topic={topic} /> : null}
      <div className="invite-top">
        {made === null ? (
          <div className="qr qr-empty" aria-hidden="true" />
        ) : (
          <div className={isOther || isOver ? "invite-old" : undefined}>
            <QrCode text={made.ticket} />
          </div>
        )}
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
                  <span>
                    <strong>{isOnce ? p.once : p.many}</strong>
                    <span className="pick-more">{isOnce ? p.onceMore : p.manyMore}</span>
                  </span>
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
          <p className="help">{p.until(end)}</p>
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
              if (made === null || isOther || isOver) void make();
            }}
          />
          {isOther || isOver ? (
            <div className="invite-again">
              {makeButton}
              {isOther ? <p className="help">{p.makeNewMore}</p> : null}
            </div>
          ) : null}
        </div>
      </div>
      {error === null ? null : (
        <ErrorNotice error={error.error} title={error.title} text={t.private.removal.unchanged} />
      )}
      {made === null ? null : (
        <div className={isOther || isOver ? "invite-old" : undefined}>
          <label className="setting-label" htmlFor="invite-text">
            {p.text}
          </label>
          <div className="invite-text">
            <input
              id="invite-text"
              className="input input-code"
              readOnly
              value={made.ticket}
              onFocus={(event) => {
                event.target.select();
              }}
            />
            <Button
              ref={copy}
              look="main"
              icon={<Copy size={14} strokeWidth={2} aria-hidden="true" />}
              onClick={() => void copyText(made.ticket)}
            >
              {p.copy}
            </Button>
            {ipc.can("save_invite") ? (
              <Button
                icon={<Download size={14} strokeWidth={2} aria-hidden="true" />}
                onClick={() => void save(made.ticket)}
              >
                {p.save}
              </Button>
            ) : null}
          </div>
          <div className="label-row">
            <h3 className="setting-label grow">{p.words}</h3>
            <span className="help">{p.wordsMore}</span>
          </div>
          <SafetyWords words={made.words} />
          <Notice kind="warn">{made.once ? p.warning : p.warningMany}</Notice>
        </div>
      )}
      {heard === null ? null : <HeardLine view={heard} />}
      <p className="help dialog-note">
        {made === null ? p.mustBeHere : made.has_meeting_place ? p.anyMember : p.onlyNamed}
      </p>
    </Dialog>
  );
}

/** What became of the invite, as the log of the topic says. */
export function useStanding(
  topic: string,
  made: TicketView | null,
): { isOver: boolean; sentence: string } {
  const t = useText();
  const p = t.private.invite;
  const roster = useRosterOf(topic);
  if (made === null || roster === undefined) return { isOver: false, sentence: p.unused };
  const isOpen = roster.invites.some((invite) => invite.id === made.id);
  const guests = roster.log.flatMap((entry) =>
    isArrival(entry) && entry.invite === made.id ? [called(entry.by, t)] : [],
  );
  if (guests.length > 0) return { isOver: !isOpen, sentence: p.usedBy(guests) };
  // The log that says of it may not be here yet.
  const isKnown = roster.log.some((entry) => entry.id === made.id);
  if (isOpen || !isKnown) return { isOver: false, sentence: p.unused };
  const isTakenBack = roster.log.some(
    (entry) => entry.what === "withdrew" && entry.invite === made.id,
  );
  return { isOver: true, sentence: isTakenBack ? p.takenBack : p.over };
}
