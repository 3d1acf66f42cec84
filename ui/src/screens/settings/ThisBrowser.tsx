// The settings that only a browser has. They are a script of their own, which the window never reads.
import { useEffect } from "react";
import { Smartphone } from "lucide-react";
import { ErrorNotice, Notice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { useRead } from "../../components/useRead";
import { commandLine } from "../../domain/command";
import { isolated } from "../../domain/names";
import { useText } from "../../i18n";
import { setNotifiesInBackground, useNotifiesInBackground } from "../../stores/browser/background";
import { setKeepsPosts, useKeepsPosts } from "../../stores/browser/kept";
import { pushHindrance, setPush } from "../../stores/browser/push";
import { loadSession, useSession } from "../../stores/browser/session";
import { useLink } from "../../stores/app/link";
import { useSettings } from "../../stores/app/settings";
import { SignOut } from "../browsers/SignOut";
import { Group, NotificationText, Switch } from "./fields";
import { PushTest } from "./PushTest";

export function ThisBrowser({ profile }: { profile: string }) {
  const { browsers: t, anywhere } = useText();
  const keepsPosts = useKeepsPosts();
  const node = useLink(({ nodeName }) => (nodeName === null ? null : isolated(nodeName)));
  const browser = useSession((store) => store.view?.browser);
  // It may have been renamed.
  useEffect(() => void loadSession(), []);
  return (
    <Group title={t.settings.title}>
      <div className="key-card browser-card">
        <Smartphone size={18} strokeWidth={1.75} aria-hidden="true" />
        <div>
          <p className="setting-label">
            <bdi>{browser?.name}</bdi>
          </p>
          <p className="help">{t.settings.shows(node)}</p>
          <p className="help">{t.settings.staysThere}</p>
        </div>
      </div>
      <Switch {...anywhere.keep} isOn={keepsPosts} onChange={setKeepsPosts} />
      <OnTheComputer profile={profile} />
      <SignOut />
    </Group>
  );
}

const COMMANDS = [
  ["export", "export TOPIC FOLDER"],
  ["phone", "web add"],
  ["computer", "device add"],
] as const;

/** How to do what a browser may not, because it gets no keys and names no path. */
function OnTheComputer({ profile }: { profile: string }) {
  const t = useText().browsers.settings;
  return COMMANDS.map(([task, command]) => (
    <section key={task} className="setting">
      <h3 className="setting-label">{t.tasks[task].title}</h3>
      <p className="help">{t.tasks[task].inApp}</p>
      <p className="help">{t.inTerminal}</p>
      <p className="help selectable">
        <code>{commandLine(profile, command)}</code>
      </p>
    </section>
  ));
}

export function Push() {
  const t = useText().browsers.push;
  const isOn = useSettings((store) => store.settings.notifications);
  // With push messages on, a page that still runs shows them itself.
  const isOnInBackground = useNotifiesInBackground() || isOn;
  const background = useAsking();
  const { isBusy, error, ask } = useAsking();
  // The user may have refused just now.
  const { value: hindrance } = useRead(pushHindrance, [], { after: [isBusy, background.isBusy] });
  return (
    <>
      <Switch
        {...t.background}
        isOn={background.isBusy ? !isOnInBackground : isOnInBackground}
        isDisabled={isOn || (hindrance !== null && !isOnInBackground)}
        onChange={(wanted) => void background.ask(() => setNotifiesInBackground(wanted))}
      />
      {background.error === null ? null : <ErrorNotice error={background.error} title={t.failed} />}
      <Switch
        label={t.label}
        help={t.help}
        isOn={isBusy ? !isOn : isOn}
        isDisabled={hindrance !== null && !isOn}
        onChange={(wanted) => void ask(() => setPush(wanted))}
      />
      {hindrance === null ? null : (
        <div className="setting-notice">
          <Notice kind="info">{t.hindrance[hindrance]}</Notice>
        </div>
      )}
      {error === null ? null : <ErrorNotice error={error} title={t.failed} />}
      {isOnInBackground ? <NotificationText /> : null}
      {isOn ? <PushTest /> : null}
    </>
  );
}
