// Makes a private topic, takes an invite, or joins a public topic by its name or link. A name makes a
// public topic only after the user chose that kind.
import { useEffect, useRef, useState } from "react";
import { ScanLine } from "lucide-react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { focusAfterPress, isComposing } from "../../components/focus";
import { ErrorNotice, Notice } from "../../components/Notice";
import { onPastedSecret } from "../../components/onPastedSecret";
import { SecretNotice } from "../../components/SecretNotice";
import { useRead } from "../../components/useRead";
import { textOfFile } from "../../domain/file-text";
import { isTopicLink } from "../../domain/link";
import { isolated, titleOf } from "../../domain/names";
import { useText, type Text } from "../../i18n";
import * as ipc from "../../ipc";
import type { FoundSecret } from "../../ipc/bindings";
import { isTouch } from "../../stores/app/device";
import { dropServers, startTrial, storeFirstAnswer } from "../../stores/private/mailbox";
import { findByTitle, normalized, openAdded } from "../../stores/topics/joining";
import { readTopicLink } from "../../stores/topics/topic-links";
import { useTopics } from "../../stores/topics/topics";
import { useView, type Adding, type Overlay } from "../../stores/app/view";
import { MailboxQuestion } from "../mailbox/Question";
import { readCode } from "../private/readCode";
import { canScan, Scanner } from "../private/Scanner";

/** More than any message with an invite has. Rust has the same limit for a dropped file. */
const FILE_BYTES_MAX = 1024 * 1024;

type JoinProps = { opened: Extract<Overlay, { kind: "join" }>; onClose: () => void };

export function JoinDialog({ opened, onClose }: JoinProps) {
  const t = useText();
  const p = t.private.add;
  const [kind, setKind] = useState(opened.as);
  const [name, setName] = useState(opened.name ?? "");
  const [ticket, setTicket] = useState("");
  const [error, setError] = useState(opened.error ?? null);
  /** A secret that this dialog does not take. */
  const [secret, setSecret] = useState<FoundSecret | null>(null);
  /** The user's private topic of the typed name or title. */
  const [own, setOwn] = useState(() => (kind === "public" ? findByTitle(name) : null));
  const [why, setWhy] = useState<string | null>(null);
  const [isBusy, setBusy] = useState(false);
  const [wantsMailbox, setWantsMailbox] = useState(true);
  // If they cannot be read, nothing is asked and no server is contacted.
  const suggested = useRead(kind === "private" ? ipc.suggestedRelays : null, []).value ?? [];
  const asksMailbox = kind === "private" && suggested.length > 0;
  const isByInvite = kind === "invite";
  const isUnclear = kind === "public" && (error?.code === "refused" || error?.code === "ambiguous");
  useEffect(
    () => focusAfterPress(() => document.querySelector<HTMLElement>("[data-first-focus]")),
    [kind],
  );
  const forget = () => {
    setError(null);
    setWhy(null);
    setSecret(null);
    setOwn(null);
  };
  /** Moves an invite into its own field, and names any other secret. */
  const takeSecret = (found: FoundSecret, text: string) => {
    setName("");
    if (found === "ticket") {
      setKind("invite");
      forget();
      setTicket(text.trim());
    } else {
      setTicket("");
      setSecret(found);
    }
  };
  const joinOrMake = async (isPublic: boolean) => {
    const { join, create } = useTopics.getState();
    const wanted = name.trim();
    const titled = isPublic ? null : findByTitle(wanted);
    const added =
      kind === "private" ? await create(wanted) : (titled ?? (await join(wanted, isPublic)));
    if ("code" in added) setError(added);
    else if (kind === "private") {
      if (asksMailbox && wantsMailbox) startTrial(added.id);
      else if (asksMailbox) await storeFirstAnswer(dropServers(added.id, []));
      openAdded(added, wanted);
    } else if (added.visibility === "private") setOwn(added);
    else useView.getState().openTopic(added.id);
  };
  const attempt = async (act: () => Promise<void>) => {
    if (isBusy) return;
    setBusy(true);
    forget();
    try {
      await act();
    } catch (thrown) {
      const failed = ipc.errorOf(thrown);
      if (failed.code === "ticket") setWhy(p.textError);
      else if (failed.problem.kind === "damaged_link") setWhy(t.community.link.damaged);
      else setError(failed);
    }
    setBusy(false);
  };
  const submit = async (isPublic = false, text = isByInvite ? ticket : name) => {
    if (text.trim() === "") return;
    await attempt(async () => {
      const found = await ipc.findSecret(text);
      if (found === null && isTopicLink(text)) {
        (await readTopicLink(text))();
        return;
      }
      if (found === null && !isByInvite) {
        await joinOrMake(isPublic);
        return;
      }
      if (found !== null) takeSecret(found, text);
      if (found !== null && found !== "ticket") return;
      const claims = await ipc.readInvite(text);
      useView.getState().setOverlay({ kind: "check-invite", ticket: text, claims });
    });
  };
  const take = async (file: File | undefined) => {
    if (file === undefined) return;
    await attempt(async () => {
      const text = await textIn(file);
      const found = await ipc.findSecret(text);
      if (isTopicLink(text)) (await readTopicLink(text))();
      else if (found === null) setWhy(p.fileError);
      else takeSecret(found, text);
    });
  };
  return (
    <Dialog
      title={t.start.ways[kind]}
      isAtTop
      isUnsaved={!isByInvite && name.trim() !== "" && name !== opened.name}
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
      {isByInvite ? (
        <InviteField
          text={ticket}
          onText={(text) => {
            setTicket(text);
            forget();
          }}
          onFile={(file) => void take(file)}
          onSubmit={(text) => void submit(false, text)}
        />
      ) : (
        <>
          <label className="setting-label" htmlFor="join-name">
            {t.joinLabel}
          </label>
          <input
            autoComplete="off"
            id="join-name"
            className="input input-large"
            data-first-focus
            value={name}
            aria-describedby="join-help"
            onChange={(event) => {
              setName(event.target.value);
              forget();
            }}
            onPaste={onPastedSecret(takeSecret)}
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
          {asksMailbox ? (
            <MailboxQuestion
              urls={suggested}
              intro={t.mailbox.tries}
              isOn={wantsMailbox}
              onChange={setWantsMailbox}
              otherwise={t.mailbox.question.otherwise}
            />
          ) : null}
          {kind === "private" ? null : (
            <div className="join-invite join-scan">
              <Scan onText={(text) => void submit(false, text)} />
            </div>
          )}
        </>
      )}
      {why === null ? null : (
        <Notice kind="danger" isAlert>
          {why}
        </Notice>
      )}
      {secret === null ? null : <SecretNotice secret={secret} />}
      {own !== null || isUnclear ? (
        <Notice kind="warn" isAlert>
          <p>
            {own === null
              ? p.maybePrivate(isolated(normalized(name)))
              : p.isPrivate(isolated(titleOf(own)))}
          </p>
          <div className="notice-actions">
            {own === null ? null : (
              <Button
                size="small"
                onClick={() => {
                  useView.getState().openTopic(own.id);
                }}
              >
                {p.openPrivate}
              </Button>
            )}
            <Button size="small" onClick={() => void submit(true)}>
              {p.joinPublic}
            </Button>
          </div>
        </Notice>
      ) : error === null ? null : (
        <ErrorNotice error={error} />
      )}
    </Dialog>
  );
}

/** In a browser, a picture is searched for a QR code. */
async function textIn(file: File): Promise<string> {
  // A picture that cannot be decoded holds no invite either.
  if (ipc.isBrowser() && file.type.startsWith("image/"))
    return (await readCode(file).catch(() => null)) ?? "";
  return file.size > FILE_BYTES_MAX ? "" : textOfFile(file);
}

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
  onSubmit: (text: string) => void;
};

function InviteField({ text, onText, onFile, onSubmit }: InviteFieldProps) {
  const t = useText();
  const p = t.private.add;
  const chooser = useRef<HTMLInputElement>(null);
  return (
    <div className="join-invite">
      {/* On a phone, the keyboard of the field would hide the camera. */}
      <Scan hasFirstFocus={isTouch()} onText={onSubmit} />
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
            onSubmit(text);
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

type ScanProps = { hasFirstFocus?: boolean; onText: (text: string) => void };

function Scan({ hasFirstFocus = false, onText }: ScanProps) {
  const { scan } = useText().start;
  const [isScanning, setScanning] = useState(false);
  if (!canScan()) return null;
  return (
    <>
      <Button
        icon={<ScanLine size={18} strokeWidth={1.75} aria-hidden="true" />}
        data-first-focus={hasFirstFocus ? true : undefined}
        onClick={() => {
          setScanning(!isScanning);
        }}
      >
        {isScanning ? scan.stop : scan.open}
      </Button>
      {isScanning ? (
        <Scanner
          onInvite={(scanned) => {
            setScanning(false);
            onText(scanned);
          }}
        />
      ) : null}
    </>
  );
}
