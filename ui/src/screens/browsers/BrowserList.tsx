// The browsers, each with Rename and Sign out. A signed-out one is listed for what it has done.
import { useRef, useState } from "react";
import { Smartphone } from "lucide-react";
import { Button } from "../../components/Button";
import { Field } from "../../components/Field";
import { Form } from "../../components/Form";
import { ErrorNotice, Notice } from "../../components/Notice";
import { OnlineDot } from "../../components/signs/OnlineDot";
import { useAsking } from "../../components/useAsking";
import { isolated, nameOf, shortNpub } from "../../domain/names";
import { listTime } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { BrowserView } from "../../ipc/bindings";
import { useEdited } from "../../components/useEdited";

type ListProps = {
  browsers: readonly BrowserView[];
  onChanged: () => Promise<void>;
  onRemove: (id: string, closesInvites: boolean) => Promise<void>;
};

export function BrowserList({ browsers, ...handlers }: ListProps) {
  const t = useText().browsers;
  if (browsers.length === 0) return null;
  return (
    <section aria-labelledby="browsers-title">
      <h3 id="browsers-title" className="section-title">
        {t.list}
      </h3>
      <ul className="browser-list">
        {browsers.map((browser) => (
          <Browser key={browser.id} browser={browser} {...handlers} />
        ))}
      </ul>
    </section>
  );
}

/** The invites of a removed browser that this device cannot revoke. */
export function OpenInLeft({ browser }: { browser: BrowserView }) {
  const t = useText().browsers;
  return (browser.open_in_left ?? []).map((topic) => (
    <Notice key={topic} kind="warn" isAlert>
      {t.openInLeft(isolated(browser.name), isolated(topic))}
    </Notice>
  ));
}

type BrowserProps = { browser: BrowserView } & Omit<ListProps, "browsers">;

function Browser({ browser, onChanged, onRemove }: BrowserProps) {
  const text = useText();
  const t = text.browsers;
  const language = useLanguage();
  const [step, setStep] = useState<"rename" | "sign-out" | null>(null);
  const { value: name, set: setName, isChanged } = useEdited(browser.name);
  const { error, ask } = useAsking();
  const row = useRef<HTMLLIElement>(null);
  const close = () => {
    setStep(null);
    // The control with the focus goes, and the dialog must keep it.
    row.current?.closest<HTMLElement>("[role=dialog]")?.focus();
  };
  const change = (request: () => Promise<unknown>) =>
    void ask(async () => {
      await request();
      close();
      await onChanged();
    });
  const signOut = (closesInvites: boolean) => {
    change(() => onRemove(browser.id, closesInvites));
  };
  const verb = browser.is_signed_out ? t.remove : t.signOut;
  const way = browser.is_anywhere ? [text.reach.anywhere] : [];
  const use = browser.is_signed_out
    ? t.isSignedOut(browser.open_invites)
    : browser.is_online
      ? text.frame.online
      : t.lastUsed(listTime(Date.parse(browser.last_used_at), Date.now(), language));
  return (
    <li ref={row}>
      <div className="browser">
        <span className="browser-sign">
          <Smartphone size={16} strokeWidth={1.75} aria-hidden="true" />
          {browser.is_online ? <OnlineDot /> : null}
        </span>
        <div className="grow">
          <p className="device-name">
            <bdi className="ellipsis">{browser.name}</bdi>
          </p>
          <p className="help">{[isolated(browser.agent), ...way, use].join(text.between)}</p>
          {browser.last_push?.error == null ? null : (
            <p className="help help-error" title={browser.last_push.error}>
              {text.push.failed(listTime(Date.parse(browser.last_push.at), Date.now(), language))}
            </p>
          )}
          {browser.newcomers.map(({ author, topic }) => (
            <p key={`${author.pubkey} ${topic}`} className="help">
              {t.newcomer(isolated(nameOf(author)), shortNpub(author.npub), isolated(topic))}
            </p>
          ))}
        </div>
        {step === null ? (
          <div className="device-buttons">
            <Button
              size="small"
              look="quiet"
              aria-label={t.renameOf(isolated(browser.name))}
              onClick={() => {
                setName(browser.name);
                setStep("rename");
              }}
            >
              {t.rename}
            </Button>
            <Button
              size="small"
              aria-label={(browser.is_signed_out ? t.removeOf : t.signOutOf)(
                isolated(browser.name),
              )}
              onClick={() => {
                if (browser.open_invites > 0) setStep("sign-out");
                else signOut(false);
              }}
            >
              {verb}
            </Button>
          </div>
        ) : null}
      </div>
      {step === "rename" ? (
        <Form
          className="browser-step"
          onSubmit={() => {
            if (isChanged) change(() => ipc.renameBrowser(browser.id, name.trim()));
            else close();
          }}
        >
          <Field
            label={t.name}
            isLabelHidden
            value={name}
            maxLength={64}
            required
            autoFocus
            onText={setName}
          />
          <Button onClick={close}>{text.cancel}</Button>
          <Button look="main" type="submit">
            {text.save}
          </Button>
        </Form>
      ) : null}
      {step === "sign-out" ? (
        <SignOutQuestion browsers={[browser]} verb={verb} onSignOut={signOut} onCancel={close} />
      ) : null}
      {error === null ? null : <ErrorNotice error={error} />}
    </li>
  );
}

type SignOutProps = {
  browsers: readonly BrowserView[];
  text?: string;
  verb: string;
  onSignOut: (closesInvites: boolean) => void;
  onCancel: () => void;
};

/** Offers to close the invites that the browsers made: whoever has the phone may have them. */
export function SignOutQuestion({ browsers, text, verb, onSignOut, onCancel }: SignOutProps) {
  const t = useText();
  const [closesInvites, setClosesInvites] = useState(true);
  const invites = browsers.reduce((sum, browser) => sum + browser.open_invites, 0);
  return (
    <div className="browser-step">
      <div className="grow">
        {text === undefined ? null : <p className="help">{text}</p>}
        {invites === 0 ? null : (
          <label className="browser-invites">
            <input
              type="checkbox"
              className="checkbox"
              checked={closesInvites}
              onChange={(event) => {
                setClosesInvites(event.target.checked);
              }}
            />
            {t.browsers.closeInvites(invites)}
          </label>
        )}
      </div>
      <Button autoFocus onClick={onCancel}>
        {t.cancel}
      </Button>
      <Button
        look="danger"
        onClick={() => {
          onSignOut(invites > 0 && closesInvites);
        }}
      >
        {verb}
      </Button>
    </div>
  );
}
