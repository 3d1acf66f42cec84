// Signing in from anywhere: getting a link into the page, asking whose it is, and refusing a second one.
import { useState } from "react";
import { Button } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { Field } from "../../components/Field";
import { StatusIcon } from "../../components/signs/StatusIcon";
import { isIos } from "../../domain/agent";
import { fragmentOf, parseLink, type SignInLink } from "../../domain/sign-in-link";
import { useText } from "../../i18n";
import { useApp } from "../../stores/app/app";
import { isInstalled } from "../../stores/app/device";
import { acceptLink, dismissLink, offerLink, useAnywhere } from "../../stores/browser/anywhere";
import { signInWith, useSignIn } from "../../stores/browser/sign-in";
import { Gate } from "./Gate";
import { useWhyAway } from "./NodeNotice";
import { useSignInError } from "./SignIn";
import { SignOut } from "./SignOut";

export function AnywhereSignIn() {
  const { link, code, invite } = useAnywhere();
  const { wasSignedOut, error } = useSignIn();
  if (link !== null) return <Question key={link.code} link={link} />;
  if (invite !== null) return <Invited key={invite} invite={invite} />;
  const isOver = wasSignedOut || (error !== null && error.code !== "closed");
  return code === null || isOver ? <PasteCode /> : <Dialling code={code} />;
}

/** An iPhone's installed app has a storage of its own, and the camera opens Safari. */
const needsInstalling = () => isIos(navigator) && !isInstalled();

/** The guest's kukuri is elsewhere: on a computer, on the Home Screen, or at another address. */
function Invited({ invite }: { invite: string }) {
  const t = useText();
  const p = t.anywhere.invited;
  const [isCopied, setCopied] = useState(false);
  const copy = () => void copyText(invite).then(() => setCopied(true));
  return (
    <Gate title={p.title} remark={p.needsKukuri}>
      <ol className="gate-steps">
        {p.steps.map((step) => (
          <li key={step}>{step}</li>
        ))}
      </ol>
      <div className="gate-form">
        <Button look="main" size="large" onClick={copy}>
          {isCopied ? t.copied : p.copy}
        </Button>
      </div>
    </Gate>
  );
}

function Question({ link }: { link: SignInLink }) {
  const t = useText().anywhere;
  const [installsFirst, setInstallsFirst] = useState(needsInstalling);
  const [isCopied, setCopied] = useState(false);
  const [isBusy, setBusy] = useState(false);
  if (installsFirst) {
    const copy = () => copyText(`${location.origin}/${fragmentOf(link)}`);
    return (
      <Gate title={t.install.title}>
        <p>{t.install.why}</p>
        <ol className="gate-steps">
          {t.install.steps.map((step) => (
            <li key={step}>{step}</li>
          ))}
        </ol>
        <div className="gate-form">
          <Button look="main" size="large" onClick={() => void copy().then(() => setCopied(true))}>
            {isCopied ? t.install.copied : t.install.copy}
          </Button>
          <Button look="quiet" size="large" onClick={() => setInstallsFirst(false)}>
            {t.install.skip}
          </Button>
        </div>
      </Gate>
    );
  }
  const accept = () => {
    if (!isBusy) void acceptLink(link);
    setBusy(true);
  };
  return (
    <Gate title={t.question.title} remark={t.trust(location.host)}>
      <p>{t.question.why}</p>
      <div className="gate-form">
        <Button look="main" size="large" data-own-computer aria-busy={isBusy} onClick={accept}>
          {t.question.yes}
        </Button>
        <Button size="large" onClick={dismissLink}>
          {t.question.no}
        </Button>
      </div>
    </Gate>
  );
}

function Dialling({ code }: { code: string }) {
  const { anywhere: t, browsers } = useText();
  const hasFailed = useSignIn((store) => store.error !== null);
  const { title, why } = useWhyAway();
  if (!hasFailed) {
    return (
      <Gate title={browsers.signIn.title}>
        <p className="gate-waits" role="status">
          <StatusIcon kind="waiting" />
          {browsers.signIn.waits}
        </p>
      </Gate>
    );
  }
  return (
    <Gate title={title}>
      <p role="alert">{why}</p>
      <div className="gate-form">
        <Button look="main" size="large" onClick={() => void signInWith(code)}>
          {t.tryAgain}
        </Button>
        <Button size="large" onClick={() => useAnywhere.setState({ code: null })}>
          {t.otherCode}
        </Button>
      </div>
    </Gate>
  );
}

function PasteCode() {
  const { anywhere, browsers } = useText();
  const [t, signIn] = [anywhere.paste, browsers.signIn];
  const { wasSignedOut, isStillListed } = useSignIn();
  const error = useSignInError();
  const [typed, setTyped] = useState<string | null>(null);
  const take = (text: string) => {
    const link = parseLink(text);
    if (link === null) setTyped(text);
    else void offerLink(link);
  };
  // Where the browser keeps the clipboard from the page, the user pastes into a field.
  const paste = async () => take(await navigator.clipboard.readText());
  return (
    <Gate title={wasSignedOut ? signIn.signedOut : signIn.title} remark={signIn.onlyShows}>
      {error === null ? null : (
        <p className="help-error" role="alert">
          {error}
        </p>
      )}
      {isStillListed ? <p>{anywhere.stillListed}</p> : null}
      <p>{t.how}</p>
      <div className="gate-form gate-link">
        <Button look="main" size="large" onClick={() => void paste().catch(() => setTyped(""))}>
          {t.do}
        </Button>
        {typed === null ? null : (
          <Field
            label={t.field}
            value={typed}
            isWrong={typed !== ""}
            help={typed === "" ? null : t.noCode}
            onText={take}
          />
        )}
      </div>
      <p className="gate-remark">
        {signIn.onServer} <code>kukuri web add</code>
      </p>
    </Gate>
  );
}

export function LinkRefused() {
  const t = useText().anywhere.refused;
  // A node that does not let the app start must not keep the browser for good.
  const hasSettings = useApp(({ state }) => !["blocked", "first_start"].includes(state.stage));
  return (
    <Gate title={t.title}>
      <p role="alert">{t.why}</p>
      <Button look="main" size="large" onClick={dismissLink}>
        {t.back}
      </Button>
      {hasSettings ? null : <SignOut />}
    </Gate>
  );
}
