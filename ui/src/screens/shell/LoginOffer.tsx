// Offers to start kukuri when the user logs in, because each hour of running makes a meeting likelier.
import { Power } from "lucide-react";
import { LinkButton } from "../../components/Button";
import { useText } from "../../i18n";
import { endLoginOffer, useLoginOffer } from "../../stores/app/login-offer";
import { useSettings } from "../../stores/app/settings";
import { useToasts } from "../../stores/app/toasts";

async function accept(): Promise<void> {
  await useSettings.getState().change({ start_at_login: true });
  const { error } = useSettings.getState();
  if (error === null) endLoginOffer();
  else
    useToasts
      .getState()
      .show({ kind: "error", text: (t) => t.joiningByInvite.login.failed, error });
}

export function LoginOffer() {
  const t = useText();
  const p = t.joiningByInvite.login;
  const isDue = useLoginOffer(({ stage }) => stage === "due");
  const isOff = useSettings(({ settings }) => settings.start_at_login === false);
  if (!isDue || !isOff) return null;
  return (
    <div className="reminder">
      <Power size={16} strokeWidth={1.75} aria-hidden="true" />
      <div>
        <p>{p.why}</p>
        <div className="reminder-links">
          <LinkButton onClick={() => void accept()}>{t.closed.startAtLogin}</LinkButton>
          <LinkButton onClick={endLoginOffer}>{p.no}</LinkButton>
        </div>
      </div>
    </div>
  );
}
