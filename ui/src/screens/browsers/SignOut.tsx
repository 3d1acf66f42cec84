// Signs this browser out, after a warning of what is lost.
import { Button } from "../../components/Button";
import { useAsking } from "../../components/useAsking";
import { useText } from "../../i18n";
import { signOut } from "../../stores/browser/sign-in";
import { useOutbox } from "../../stores/writing/outbox";

export function SignOut() {
  const t = useText().browsers;
  const hasWaiting = useOutbox(({ messages, changes }) => messages.length + changes.length > 0);
  const { isBusy, ask } = useAsking();
  return (
    <div className="setting">
      <h3 className="setting-label">{t.signOut}</h3>
      <p className="help">{t.settings.signOutHelp}</p>
      {hasWaiting ? <p className="help help-error">{t.settings.signOutWaiting}</p> : null}
      <Button look="danger" aria-busy={isBusy} onClick={() => void ask(signOut)}>
        {t.signOut}
      </Button>
    </div>
  );
}
