// The settings: one page, its groups at the left. A phone shows the list of groups, or one of them.
import { lazy, Suspense, useEffect, useLayoutEffect, useRef } from "react";
import { ChevronRight, KeyRound, X } from "lucide-react";
import { Avatar } from "../../components/Avatar";
import { IconButton } from "../../components/Button";
import { Name } from "../../components/Name";
import { ErrorNotice } from "../../components/Notice";
import { OtherCopy } from "../../components/OtherCopy";
import { TopicIcon } from "../../components/signs/TopicIcon";
import { useAsking } from "../../components/useAsking";
import { useBack } from "../../components/useBack";
import { isolated, titleOf } from "../../domain/names";
import { useText, type Text } from "../../i18n";
import { isBrowser } from "../../ipc";
import type { AuthorView, KeyStore, StatusView } from "../../ipc/bindings";
import { useIsPhone, useIsTouch } from "../../stores/app/device";
import { TEXT_SIZES, useSettings } from "../../stores/app/settings";
import { useDevices } from "../../stores/devices/devices";
import { notifyLevelOf, setNotifyLevel } from "../../stores/topics/preferences";
import { usePresence } from "../../stores/people/presence";
import { useArrangement } from "../../stores/topics/arrangement";
import { useTopics } from "../../stores/topics/topics";
import { useView, type SettingsGroup } from "../../stores/app/view";
import { NodeNotice } from "../browsers/NodeNotice";
import { BackButton } from "../shell/ListButton";
import { About } from "./About";
import { Backup } from "./Backup";
import { Checklist } from "./Checklist";
import { Choice, Group, Lines, NotificationText, Restart, Switch } from "./fields";
import { Files } from "./Files";
import { KeyCopy } from "./KeyCopy";
import { OwnDevices } from "./OwnDevices";
import { OwnerKeys } from "./OwnerKeys";
import { ThisDevice } from "./ThisDevice";
import { You } from "./You";

const GROUPS: readonly SettingsGroup[] = [
  "you",
  "devices",
  "keyring",
  "network",
  "finding",
  "appearance",
  "notifications",
  "privacy",
  "files",
  "about",
];

/** Backup, pairing, keys and the node's configuration stay on the computer. */
const BROWSER_GROUPS: readonly SettingsGroup[] = [
  "you",
  "browser",
  "appearance",
  "notifications",
  "privacy",
  "files",
  "about",
];

const ThisBrowser = lazy(async () => ({ default: (await import("./ThisBrowser")).ThisBrowser }));
const Push = lazy(async () => ({ default: (await import("./ThisBrowser")).Push }));

const titleOfGroup = (group: SettingsGroup, t: Text) =>
  group === "browser" ? t.browsers.settings.title : t.groups[group];

export function SettingsView({ own, status }: { own: AuthorView; status: StatusView }) {
  const t = useText();
  const groups = isBrowser() ? BROWSER_GROUPS : GROUPS;
  const chosen = useView((store) => store.settingsGroup);
  const isPhone = useIsPhone();
  const wanted = chosen ?? "you";
  // "This browser" says where the other groups are.
  const group = groups.includes(wanted) ? wanted : "browser";
  const hasList = !isPhone || chosen === null;
  const hasPage = !isPhone || chosen !== null;
  const error = useSettings((store) => store.error);
  const page = useRef<HTMLDivElement>(null);
  const { openSettings, backToTopic } = useView.getState();
  // Before the page's own effects, which may scroll to a form.
  useLayoutEffect(() => {
    page.current?.scrollTo({ top: 0 });
  }, [group]);
  return (
    <section
      className="settings"
      data-fields
      aria-label={t.settings}
      onKeyDown={(event) => {
        if (event.key === "Escape" && !event.nativeEvent.isComposing) backToTopic();
      }}
    >
      <header className="head">
        {hasList ? null : <BackToList />}
        <h1 className="heading grow">{hasList ? t.settings : titleOfGroup(group, t)}</h1>
        {isPhone ? null : <IconButton icon={X} label={t.close} onClick={backToTopic} />}
      </header>
      {hasList ? (
        <nav className="settings-groups" aria-label={t.settingsGroups}>
          {groups.map((one) => (
            <button
              key={one}
              type="button"
              className="row"
              aria-current={hasPage && one === group ? "page" : undefined}
              onClick={() => {
                openSettings(one);
              }}
            >
              {isPhone && one === "you" ? (
                <>
                  <Avatar pubkey={own.pubkey} size={48} />
                  <Name author={own} />
                </>
              ) : (
                titleOfGroup(one, t)
              )}
              {isPhone ? <ChevronRight size={18} strokeWidth={1.75} aria-hidden="true" /> : null}
            </button>
          ))}
        </nav>
      ) : null}
      {hasPage ? (
        <div
          className="settings-page"
          ref={page}
          tabIndex={0}
          role="group"
          aria-label={titleOfGroup(group, t)}
        >
          <NodeNotice />
          <div className="settings-content">
            {error === null ? null : <ErrorNotice error={error} title={t.notSaved} />}
            <Suspense>
              <Chosen group={group} own={own} status={status} />
            </Suspense>
          </div>
        </div>
      ) : null}
    </section>
  );
}

function BackToList() {
  const showList = () => {
    useView.getState().openSettings();
  };
  useBack(showList);
  return <BackButton onBack={showList} />;
}

function Chosen({
  group,
  own,
  status,
}: {
  group: SettingsGroup;
  own: AuthorView;
  status: StatusView;
}) {
  switch (group) {
    case "you":
      return <You own={own} />;
    case "browser":
      return <ThisBrowser profile={status.profile} />;
    case "devices":
      return <Devices />;
    case "keyring":
      return <Keyring store={status.key_store} />;
    case "network":
      return <Network />;
    case "finding":
      return <Finding />;
    case "appearance":
      return <Appearance />;
    case "notifications":
      return <Notifications />;
    case "privacy":
      return <Privacy />;
    case "files":
      return <Files />;
    case "about":
      return <About status={status} />;
  }
}

function Devices() {
  const t = useText();
  // Each section waits for the first answer of those above it, which would push its buttons from under the pointer.
  const hasAnswer = useDevices(({ view, error }) => view !== null || error !== null);
  return (
    <Group title={t.groups.devices}>
      <OtherCopy className="setting" />
      <Checklist />
      <OwnDevices />
      {hasAnswer ? (
        <Backup>
          <OwnerKeys>
            <ThisDevice />
          </OwnerKeys>
        </Backup>
      ) : null}
    </Group>
  );
}

function Keyring({ store }: { store: KeyStore }) {
  const t = useText();
  const [title, more] = {
    os: [t.keyringOs, t.keyringOsMore],
    file: [t.keyringFile, t.keyringFileMore],
    memory: [t.keyringMemory, t.keyringMemoryMore],
  }[store];
  return (
    <Group title={t.groups.keyring}>
      <div className="key-card">
        <KeyRound size={18} strokeWidth={1.75} aria-hidden="true" />
        <div>
          <p className="setting-label">{title}</p>
          <p className="help">{more}</p>
        </div>
      </div>
      <KeyCopy />
    </Group>
  );
}

function Network() {
  const t = useText();
  const { settings, change } = useSettings();
  const modes = (["internet", "serverless", "lan"] as const).map((value) => ({
    value,
    label: t.modes[value],
    help: t.modeHelp[value],
  }));
  return (
    <Group title={t.groups.network}>
      <Restart />
      <Choice
        label={t.networkMode}
        value={settings.network_mode}
        options={modes}
        configKey="network.mode"
        onChange={(network_mode) => void change({ network_mode })}
      />
    </Group>
  );
}

function Finding() {
  const t = useText();
  const { settings, change } = useSettings();
  return (
    <Group title={t.groups.finding}>
      <Restart />
      <Switch
        label={t.mdnsSetting}
        help={t.mdnsSettingHelp}
        isOn={settings.mdns}
        configKey="discovery.mdns.enabled"
        onChange={(mdns) => void change({ mdns })}
      />
      <Switch
        label={t.knownSetting}
        help={t.knownSettingHelp}
        isOn={settings.known_peers}
        configKey="discovery.known_peers.enabled"
        onChange={(known_peers) => void change({ known_peers })}
      />
      <Switch
        label={t.dhtSetting}
        help={t.dhtSettingHelp}
        isOn={settings.dht}
        configKey="discovery.dht.enabled"
        onChange={(dht) => void change({ dht })}
      />
      <Lines
        label={t.bootstrapSetting}
        help={t.bootstrapSettingHelp}
        lines={settings.bootstrap}
        configKey="network.bootstrap"
        onSave={(bootstrap) => void change({ bootstrap })}
      />
      <Lines
        label={t.peersSetting}
        help={t.peersSettingHelp}
        lines={settings.peers}
        configKey="network.peers"
        onSave={(peers) => void change({ peers })}
      />
    </Group>
  );
}

function Appearance() {
  const t = useText();
  const isTouch = useIsTouch();
  const { settings, change } = useSettings();
  const themes = (["light", "dark", "system"] as const).map((value) => ({
    value,
    label: t.themes[value],
  }));
  const languages = (["en", "ja"] as const).map((value) => ({
    value,
    label: t.languages[value],
    lang: value,
  }));
  return (
    <Group title={t.groups.appearance}>
      <Choice
        label={t.languageSetting}
        value={settings.language}
        options={languages}
        onChange={(language) => void change({ language })}
      />
      <Choice
        label={t.theme}
        value={settings.theme}
        options={themes}
        onChange={(theme) => void change({ theme })}
      />
      <div className="setting">
        <label htmlFor="text-size" className="setting-label">
          {t.textSize}
        </label>
        <select
          id="text-size"
          className="input text-size"
          value={settings.text_size}
          onChange={(event) => void change({ text_size: Number(event.target.value) })}
        >
          {TEXT_SIZES.map((size) => (
            <option key={size} value={size}>
              {size} %
            </option>
          ))}
        </select>
        <p className="help">{isBrowser() ? t.browsers.settings.textSizeHelp : t.textSizeHelp}</p>
      </div>
      <Switch
        label={t.desktop.showEntries}
        help={t.desktop.showEntriesHelp}
        isOn={settings.show_entries}
        onChange={(show_entries) => void change({ show_entries })}
      />
      {isTouch ? null : (
        <>
          <h3 className="setting-head">{t.writing}</h3>
          <Switch
            label={t.enterPosts}
            help={t.enterPostsHelp}
            isOn={settings.enter_posts}
            onChange={(enter_posts) => void change({ enter_posts })}
          />
          <Switch
            label={t.singleKeys}
            help={t.singleKeysHelp}
            isOn={settings.single_keys}
            onChange={(single_keys) => void change({ single_keys })}
          />
        </>
      )}
    </Group>
  );
}

/** The node keeps these choices. */
function Privacy() {
  const t = useText();
  const isOn = usePresence((store) => store.sharesTyping);
  const sharesReading = usePresence((store) => store.sharesReading);
  const { error, ask } = useAsking();
  return (
    <Group title={t.groups.privacy}>
      {isOn === null ? null : (
        <Switch
          label={t.desktop.typing}
          help={t.desktop.typingHelp}
          isOn={isOn}
          onChange={(wanted) => void ask(() => usePresence.getState().setSharesTyping(wanted))}
        />
      )}
      {sharesReading === null ? null : (
        <Switch
          label={t.reading.setting}
          help={t.reading.settingHelp}
          isOn={sharesReading}
          onChange={(wanted) => void ask(() => usePresence.getState().setSharesReading(wanted))}
        />
      )}
      {error === null ? null : <ErrorNotice error={error} title={t.notSaved} />}
    </Group>
  );
}

function Notifications() {
  const t = useText();
  const { settings, change } = useSettings();
  return (
    <Group title={t.groups.notifications}>
      {isBrowser() ? (
        <Push />
      ) : (
        <>
          <Switch
            label={t.notificationsSetting}
            help={t.notificationsHelp}
            isOn={settings.notifications}
            onChange={(notifications) => void change({ notifications })}
          />
          <NotificationText />
          <WhenClosed />
        </>
      )}
      <TopicNotices isOn={isBrowser() || settings.notifications} />
    </Group>
  );
}

/** What goes on without the window. */
function WhenClosed() {
  const t = useText().closed;
  const { settings, change, load } = useSettings();
  // The tray may have come since the start.
  useEffect(() => void load(), [load]);
  return (
    <>
      <Switch
        label={t.keepRunning}
        help={settings.has_tray ? t.keepRunningHelp : t.noTray}
        isOn={settings.keep_running}
        onChange={(keep_running) => void change({ keep_running })}
      />
      {settings.start_at_login === null ? null : (
        <Switch
          label={t.startAtLogin}
          help={settings.keep_running ? t.startInTray : t.startWithWindow}
          isOn={settings.start_at_login}
          onChange={(start_at_login) => void change({ start_at_login })}
        />
      )}
    </>
  );
}

const NOTICES = ["all", "mine", "none"] as const;

/** Of what the desktop is told, topic by topic. */
function TopicNotices({ isOn }: { isOn: boolean }) {
  const t = useText();
  const topics = useTopics((store) => store.topics);
  const arrangement = useArrangement();
  return (
    <div className="setting">
      <h3 className="setting-label">{t.notices.title}</h3>
      <p className="help">{t.notices.help}</p>
      <ul className="notices">
        {topics.map((topic) => {
          const isMuted = arrangement.muted.includes(topic.id);
          return (
            <li key={topic.id}>
              <TopicIcon topic={topic} size={16} />
              <bdi className="grow ellipsis">{titleOf(topic)}</bdi>
              {isMuted ? <span className="help">{t.quiet}</span> : null}
              <select
                className="input"
                aria-label={t.notices.of(isolated(titleOf(topic)))}
                disabled={!isOn || isMuted}
                value={notifyLevelOf(topic, arrangement)}
                onChange={(event) => {
                  const chosen = NOTICES.find((one) => one === event.target.value);
                  if (chosen !== undefined) void setNotifyLevel(topic.id, chosen);
                }}
              >
                {NOTICES.map((one) => (
                  <option key={one} value={one}>
                    {t.notices.kinds[one]}
                  </option>
                ))}
              </select>
            </li>
          );
        })}
      </ul>
    </div>
  );
}
