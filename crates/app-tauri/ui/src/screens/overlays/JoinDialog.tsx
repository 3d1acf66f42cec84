// Brings a topic into the list: a public one by its name, a private one that is made here, or one to
// which somebody invites.
import { useEffect, useRef, useState, type DragEvent } from "react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { focusAfterPress, isComposing } from "../../components/focus";
import { ErrorNotice, Notice } from "../../components/Notice";
import { isInvite } from "../../domain/invite";
import { useText, type Text } from "../../i18n";
import * as ipc from "../../ipc";
import type { AppError } from "../../ipc/bindings";
import { useTopics } from "../../stores/topics";
import { useView, type Adding } from "../../stores/view";

const NAME_CHARS_MAX = 64;
/** More than any invite has. */
const FILE_BYTES_MAX = 16 * 1024;

const KINDS: readonly Adding[] = ["public", "private", "invite"];

export function JoinDialog({ as, onClose }: { as: Adding; onClose: () => void }) {
  const t = useText();
  const p = t.private.add;
  const [kind, setKind] = useState(as);
  const [name, setName] = useState("");
  const [ticket, setTicket] = useState("");
  const [error, setError] = useState<AppError | null>(null);
  const [why, setWhy] = useState<string | null>(null);
  const [isBusy, setBusy] = useState(false);
  const isByInvite = kind === "invite";
  useEffect(
    () => focusAfterPress(() => document.querySelector<HTMLElement>("[data-first-focus]")),
    [kind],
  );
  const forget = () => {
    setError(null);
    setWhy(null);
  };
  const choose = (next: Adding) => {
    setKind(next);
    forget();
  };
  const joinOrMake = async () => {
    const { topics, join, create } = useTopics.getState();
    const wanted = name.trim();
    if (kind === "private" && topics.some((topic) => isNamed(topic.name, wanted))) {
      setWhy(p.taken);
      return;
    }
    const added = await (kind === "private" ? create : join)(wanted);
    if ("code" in added) {
      setError(added);
      return;
    }
    onClose();
    useView.getState().openTopic(added.name);
  };
  const check = async () => {
    try {
      const claims = await ipc.readInvite(ticket);
      useView.getState().setOverlay({ kind: "check-invite", ticket, claims });
    } catch (thrown) {
      const failed = ipc.errorOf(thrown);
      if (failed.code === "ticket") setWhy(p.textError);
      else setError(failed);
    }
  };
  const submit = async () => {
    if (isBusy || (isByInvite ? ticket : name).trim() === "") return;
    setBusy(true);
    forget();
    await (isByInvite ? check() : joinOrMake());
    setBusy(false);
  };
  const take = async (file: File | undefined) => {
    if (file === undefined) return;
    const text = file.size > FILE_BYTES_MAX ? "" : await file.text();
    choose("invite");
    if (isInvite(text)) setTicket(text.trim());
    else setWhy(p.fileError);
  };
  return (
    <Dialog
      title={t.joinTitle}
      isAtTop
      isUnsaved={!isByInvite && name.trim() !== ""}
      onClose={onClose}
      footer={
        <>
          <Button onClick={onClose}>{t.cancel}</Button>
          <Button look="main" aria-busy={isBusy} onClick={() => void submit()}>
            {verbOf(kind, isBusy, t)}
          </Button>
        </>
      }
    >
      <fieldset>
        <legend className="hidden-text">{p.kind}</legend>
        <div className="segments">
          {KINDS.map((one) => (
            <label key={one} className="segment">
              <input
                type="radio"
                className="hidden-text"
                name="join-kind"
                checked={kind === one}
                onChange={() => {
                  choose(one);
                }}
              />
              {p[one]}
            </label>
          ))}
        </div>
      </fieldset>
      {isByInvite ? (
        <InviteField
          text={ticket}
          onText={(text) => {
            setTicket(text);
            forget();
          }}
          onFile={(file) => void take(file)}
          onSubmit={() => void submit()}
        />
      ) : (
        <>
          <label className="setting-label" htmlFor="join-name">
            {t.joinLabel}
          </label>
          <input
            id="join-name"
            className="input input-large"
            data-first-focus
            value={name}
            maxLength={NAME_CHARS_MAX}
            aria-describedby="join-help"
            onChange={(event) => {
              setName(event.target.value);
              forget();
            }}
            onPaste={(event) => {
              const text = event.clipboardData.getData("text");
              if (!isInvite(text)) return;
              event.preventDefault();
              choose("invite");
              setTicket(text.trim());
            }}
            onKeyDown={(event) => {
              if (event.key === "Enter" && !isComposing(event.nativeEvent)) {
                event.preventDefault();
                void submit();
              }
            }}
          />
          <p id="join-help" className="help">
            {kind === "private" ? p.privateHelp : `${t.joinHelp} ${t.publicMeans}`}
          </p>
          {kind === "private" ? <Notice kind="info">{p.experimental}</Notice> : null}
        </>
      )}
      {why === null ? null : (
        <Notice kind="danger" isAlert>
          {why}
        </Notice>
      )}
      {error === null ? null : <ErrorNotice error={error} />}
    </Dialog>
  );
}

/** Rust writes names in small letters and without `#`. */
const isNamed = (name: string, wanted: string) =>
  name === wanted.replace(/^#/, "").trim().replace(/\s+/gu, " ").normalize("NFC").toLowerCase();

function verbOf(kind: Adding, isBusy: boolean, t: Text): string {
  const p = t.private.add;
  if (kind === "invite") return p.check;
  if (kind === "private") return isBusy ? p.making : p.make;
  return isBusy ? t.joining : t.join;
}

type InviteFieldProps = {
  text: string;
  onText: (text: string) => void;
  onFile: (file: File | undefined) => void;
  onSubmit: () => void;
};

function InviteField({ text, onText, onFile, onSubmit }: InviteFieldProps) {
  const t = useText();
  const p = t.private.add;
  const [isOver, setOver] = useState(false);
  const chooser = useRef<HTMLInputElement>(null);
  const over = (isNow: boolean) => (event: DragEvent) => {
    event.preventDefault();
    setOver(isNow);
  };
  return (
    <div
      className={isOver ? "invite-drop invite-drop-over" : "invite-drop"}
      onDragOver={over(true)}
      onDragLeave={over(false)}
      onDrop={(event) => {
        over(false)(event);
        onFile(event.dataTransfer.files[0]);
      }}
    >
      <label className="setting-label" htmlFor="join-invite">
        {p.inviteLabel}
      </label>
      <textarea
        id="join-invite"
        className="input input-lines"
        data-first-focus
        rows={4}
        value={text}
        spellCheck={false}
        autoComplete="off"
        aria-describedby="join-invite-help"
        onChange={(event) => {
          onText(event.target.value);
        }}
        onKeyDown={(event) => {
          if (event.key === "Enter" && !event.shiftKey && !isComposing(event.nativeEvent)) {
            event.preventDefault();
            onSubmit();
          }
        }}
      />
      <div className="label-row">
        <p id="join-invite-help" className="help grow">
          {p.inviteHelp}
        </p>
        <input
          ref={chooser}
          type="file"
          hidden
          onChange={(event) => {
            onFile(event.target.files?.[0]);
            event.target.value = "";
          }}
        />
        <Button
          size="small"
          onClick={() => {
            chooser.current?.click();
          }}
        >
          {p.chooseFile}
        </Button>
      </div>
    </div>
  );
}
