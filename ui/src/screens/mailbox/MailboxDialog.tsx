// The mailbox of a private topic or a talk. It must name every server before a press makes the node contact it.
import { useRef, useState } from "react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { moveFocus } from "../../components/focus";
import { ErrorNotice, Notice } from "../../components/Notice";
import { StatusIcon } from "../../components/signs/StatusIcon";
import { Told } from "../../components/Told";
import { useAsking } from "../../components/useAsking";
import { useRead } from "../../components/useRead";
import { isOn, pauseOf } from "../../domain/mailbox";
import { isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { MailboxView, TopicView, UnfitRelay } from "../../ipc/bindings";
import { useToasts } from "../../stores/app/toasts";
import { addServers, answerProposal, dropServers } from "../../stores/private/mailbox";
import { Facts, Hosts, ProposalLines } from "./Facts";
import { FileServers, FileServersNamed } from "./FileServers";
import { warningsOf } from "./sentences";
import { OwnServer, Servers, Unfit } from "./Servers";

/** No event tells of a server's times and state. */
const ASK_MS = 2000;

export function MailboxDialog({ topic, onClose }: { topic: TopicView; onClose: () => void }) {
  const t = useText();
  const p = t.mailbox;
  const { id } = topic;
  const isTalk = topic.talk !== undefined;
  const { value: mailbox, error: unread, reload } = useRead(ipc.mailbox, [id], { everyMs: ASK_MS });
  const { value: relays, error: unsuggested } = useRead(ipc.suggestedRelays, []);
  const { value: fileServers, error: unnamed } = useRead(ipc.fileServersFor, []);
  // A yes covers the file servers, so nothing is offered until they are known.
  const suggested = fileServers === null && unnamed === null ? null : relays;
  const { isBusy, error, ask } = useAsking();
  const [isTrying, setTrying] = useState(false);
  // Whoever types a server must not switch on with other servers by a slip, so those are not offered meanwhile.
  const [isTyping, setTyping] = useState(false);
  const [unfit, setUnfit] = useState<readonly UnfitRelay[]>([]);
  const body = useRef<HTMLDivElement>(null);

  const stopTyping = () => {
    setTyping(false);
    // The pressed button is about to go.
    moveFocus(body.current?.closest<HTMLElement>("[role=dialog]"));
  };
  const change = async (act: () => Promise<void>) => {
    if (isBusy) return;
    setUnfit([]);
    const failed = await ask(async () => {
      await act();
      await reload();
      stopTyping();
    });
    // A trial may outlast the dialog.
    if (failed !== null && body.current === null) {
      useToasts
        .getState()
        .show({ kind: "error", text: (now) => now.mailbox.notChanged, error: failed });
    }
  };
  const add = (urls: string[]) =>
    void change(async () => {
      setTrying(true);
      setUnfit(await addServers(id, urls).finally(() => setTrying(false)));
    });
  const drop = (urls: string[]) => void change(() => dropServers(id, urls));

  const isOff = mailbox !== null && !isOn(mailbox);
  const offer = mailbox?.proposal ?? mailbox?.declined ?? null;
  // A talk can also take the servers of a shared topic again.
  const canSwitchOn = offer !== null || (suggested !== null && (suggested.length > 0 || isTalk));
  const isOnlyOwn = isOff && suggested !== null && !canSwitchOn;
  const switchOn = () => {
    if (offer === null) add([]);
    else void change(() => answerProposal(id, offer, true));
  };
  const failure = error ?? unread ?? (isOff && offer === null ? unsuggested : null);
  return (
    <Dialog
      title={p.title}
      onClose={onClose}
      footer={
        <>
          {mailbox === null || isOff ? null : (
            <Button onClick={() => drop([])}>{p.switchOff}</Button>
          )}
          <Button onClick={onClose}>{t.close}</Button>
          {isOff && canSwitchOn && !isTyping ? (
            <Button look="main" aria-busy={isBusy} onClick={switchOn}>
              {p.switchOn}
            </Button>
          ) : null}
        </>
      }
    >
      <div ref={body} className="mailbox">
        {mailbox === null ? null : (
          <>
            {isOff ? <Facts isTalk={isTalk} /> : <Summary mailbox={mailbox} />}
            {isOff && offer === null && suggested !== null && !isTyping ? (
              <>
                <Suggested urls={suggested} isTalk={isTalk} />
                <FileServersNamed urls={fileServers} />
              </>
            ) : null}
            {isOff && offer !== null ? (
              <ProposalLines proposal={offer} files={mailbox.files} />
            ) : null}
            <Servers relays={mailbox.relays} onRemove={(url) => drop([url])} />
            {isOff || offer === null ? null : (
              <Notice kind="info">
                <ProposalLines proposal={offer} files={mailbox.files} />
                <div className="notice-actions">
                  <Button size="small" onClick={switchOn}>
                    {p.proposal.accept}
                  </Button>
                </div>
              </Notice>
            )}
            <Unfit relays={unfit} />
            {isTyping || isOnlyOwn ? (
              <OwnServer
                onAdd={(url) => add([url])}
                onCancel={isOnlyOwn ? null : stopTyping}
                coversFiles={mailbox.files?.is_accepted == null}
              />
            ) : (
              <button type="button" className="link dialog-remark" onClick={() => setTyping(true)}>
                {p.own.open}
              </button>
            )}
            {mailbox.files === undefined ? null : (
              <FileServers topic={id} files={mailbox.files} onAnswered={() => void reload()} />
            )}
          </>
        )}
        <div role="status">
          {isTrying ? (
            <p ref={reveal} className="heard">
              <StatusIcon kind="trying" />
              {p.trying}
            </p>
          ) : null}
        </div>
        {failure === null ? null : (
          <div ref={reveal}>
            <ErrorNotice error={failure} />
          </div>
        )}
        {mailbox === null || isOff ? null : (
          <p className="help dialog-remark">{p.seenAndUntried}</p>
        )}
      </div>
    </Dialog>
  );
}

/** On a phone the dialog is higher than the screen, and its end is out of sight. */
function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" });
}

function Suggested({ urls, isTalk }: { urls: readonly string[]; isTalk: boolean }) {
  const p = useText().mailbox;
  if (urls.length === 0) return isTalk ? <p>{p.inherits}</p> : null;
  return (
    <>
      <p>{isTalk ? p.inheritsOrTries : p.tries}</p>
      <Hosts urls={urls} />
    </>
  );
}

/** Of a mailbox that is on: what it does or why it does not, whom it misses, and what waits. */
function Summary({ mailbox }: { mailbox: MailboxView }) {
  const t = useText();
  const p = t.mailbox;
  const missing = (mailbox.missing ?? []).map((author) => isolated(nameOf(author)));
  return (
    <>
      {pauseOf(mailbox) === null ? <p className="dialog-text">{p.isOn}</p> : null}
      {warningsOf(mailbox, t).map((warning) => (
        <Notice key={warning} kind="warn">
          <Told text={warning} />
        </Notice>
      ))}
      {missing.length === 0 ? null : (
        <p className="heard">
          <StatusIcon kind="waiting" />
          <span>
            <Told text={p.missing(missing)} />
          </span>
        </p>
      )}
      {mailbox.waiting === 0 ? null : (
        <p className="heard">
          <StatusIcon kind="trying" />
          {p.waiting(mailbox.waiting)}
        </p>
      )}
    </>
  );
}
