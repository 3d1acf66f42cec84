// The first start: a name, where the key is kept, and what the user came for.
import { useEffect, useRef, useState, type ComponentProps } from "react";
import {
  ArchiveRestore,
  Hash,
  KeyRound,
  Lock,
  MailOpen,
  MonitorSmartphone,
  Plus,
  Sprout,
} from "lucide-react";
import { Avatar } from "../../components/Avatar";
import { Button } from "../../components/Button";
import { isComposing } from "../../components/focus";
import { Details } from "../../components/Details";
import { Field } from "../../components/Field";
import { Form } from "../../components/Form";
import { ErrorNotice, Notice } from "../../components/Notice";
import { onPastedSecret } from "../../components/onPastedSecret";
import { SecretNotice } from "../../components/SecretNotice";
import { Mark } from "../../components/signs/Mark";
import { shortNpub } from "../../domain/names";
import { isTopicLink } from "../../domain/link";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AuthorView, KeyStore, FoundSecret } from "../../ipc/bindings";
import { useApp } from "../../stores/app/app";
import { isPhone } from "../../stores/app/device";
import { useEarlyInvite } from "../../stores/private/secrets";
import type { Adding } from "../../stores/app/view";
import { Cloth } from "./Cloth";
import { OtherDevice } from "./OtherDevice";
import { OwnKey } from "./OwnKey";
import { Restore } from "./Restore";
import { Switches } from "./Switches";
import type { WayHandle } from "./WayForm";

/** How somebody begins: with a new key, or as the person who they are already. */
type Way = "new" | "key" | "imported" | "backup" | "device";

type FirstStartProps = { author: AuthorView; keyStore: KeyStore; suggested: readonly string[] };

export function FirstStart({ author, keyStore, suggested }: FirstStartProps) {
  const t = useText();
  const { isBusy, failure, finish } = useApp();
  const [name, setName] = useState(author.name ?? "");
  const [isNameMissing, setNameMissing] = useState(false);
  const [topics, setTopics] = useState(() => suggested.map((one) => ({ name: one, isOn: true })));
  const [typed, setTyped] = useState("");
  /** A secret that no field here takes. */
  const [secret, setSecret] = useState<FoundSecret | null>(null);
  const hasInvite = useEarlyInvite((store) => store.ticket !== null);
  const hasLink = useEarlyInvite((store) => isTopicLink(store.ticket ?? ""));
  const [chosenPurpose, setPurpose] = useState<Adding | null>(null);
  const purpose = chosenPurpose ?? (hasInvite ? "invite" : null);
  const [isPurposeMissing, setPurposeMissing] = useState(false);
  const [way, setWay] = useState<Way>("new");
  const field = useRef<HTMLInputElement>(null);
  /** What is filled in of the chosen way, if there is such. */
  const form = useRef<WayHandle>(null);
  /** Then name, key and topics come, too. */
  const comesBack = way === "backup" || way === "device";
  useEffect(() => {
    // A link may have started the program. After a failure it is taken once kukuri is open.
    void ipc.takeLink().then(
      (ticket) => {
        if (ticket !== null) useEarlyInvite.setState({ ticket });
      },
      () => undefined,
    );
  }, []);
  useEffect(() => {
    // The list has grown, and moved the field down.
    if (document.activeElement === field.current)
      field.current?.scrollIntoView({ block: "nearest" });
  }, [topics.length]);
  useEffect(() => {
    if (purpose === "public") field.current?.scrollIntoView({ block: "nearest" });
  }, [purpose]);
  useEffect(() => {
    // A new notice may lie behind the button at the bottom.
    document.querySelector(".first-form > .notice")?.scrollIntoView({ block: "center" });
  }, [hasInvite, secret, failure]);

  const takeSecret = (found: FoundSecret, text: string) => {
    if (found === "ticket") useEarlyInvite.setState({ ticket: text });
    setSecret(found === "ticket" ? null : found);
  };
  /** Whether a typed text is a name. A secret is taken out of the way. */
  const isName = async (text: string): Promise<boolean> => {
    if (isTopicLink(text)) {
      useEarlyInvite.setState({ ticket: text });
      return false;
    }
    // After a failure here, Rust still refuses a secret as a name.
    const found = await ipc.findSecret(text).catch(() => null);
    if (found !== null) takeSecret(found, text);
    return found === null;
  };
  const add = async () => {
    const added = typed.trim();
    setTyped("");
    setTopics([...topics.filter((topic) => topic.name !== added), { name: added, isOn: true }]);
    if (!(await isName(added))) setTopics((all) => all.filter((topic) => topic.name !== added));
  };
  const submit = async () => {
    // Otherwise kukuri would open with the new key, and not with the one that was typed.
    if (form.current !== null) {
      form.current.use();
      return;
    }
    if (name.trim() === "") {
      setNameMissing(true);
      document.getElementById("first-name")?.focus();
      return;
    }
    if (purpose === null) {
      setPurposeMissing(true);
      document.querySelector<HTMLElement>("[name=purpose]")?.focus();
      return;
    }
    if (purpose !== "public") {
      void finish(name.trim(), [], null, purpose);
      return;
    }
    const chosen = topics.filter((topic) => topic.isOn).map((topic) => topic.name);
    let last = typed.trim();
    if (last !== "" && !(await isName(last))) {
      setTyped("");
      if (useEarlyInvite.getState().ticket !== last) return;
      last = "";
    }
    const all = last === "" || chosen.includes(last) ? chosen : [...chosen, last];
    const named = all.findLast((topic) => !suggested.includes(topic));
    void finish(name.trim(), all, named ?? all[0] ?? null, null);
  };

  return (
    <div className="first">
      <aside className="first-side" aria-label="kukuri">
        <Cloth />
        <p className="first-brand">
          <Mark size={24} />
          <span>kukuri</span>
        </p>
      </aside>
      <main className="first-main">
        <Switches />
        <Form className="first-form" onSubmit={() => void submit()}>
          <h1 className="display">{ipc.isBrowser() ? t.browsers.first.title : t.howToBegin}</h1>
          <p className="first-about">{t.whatItIs}</p>
          {ipc.isBrowser() ? (
            <Details label={t.browsers.first.haveAccount}>
              <p className="help">{t.browsers.first.comeBack}</p>
              <p className="help selectable">
                <code>kukuri restore FILE</code>
                <br />
                <code>kukuri device accept</code>
              </p>
            </Details>
          ) : (
            <Ways
              way={way}
              onChange={(chosen) => {
                setWay(chosen);
                // The message is about the way that the user just left.
                useApp.setState({ failure: null });
              }}
            />
          )}
          {way === "key" ? (
            <OwnKey
              handle={form}
              onDone={() => {
                setWay("imported");
                document.getElementById("first-name")?.focus();
              }}
            />
          ) : null}
          {way === "backup" ? <Restore handle={form} /> : null}
          {way === "device" ? <OtherDevice handle={form} /> : null}
          <div className="first-rest" hidden={comesBack}>
            <div className="first-name">
              <Avatar pubkey={author.pubkey} size={48} />
              <Field
                id="first-name"
                className="input input-large"
                label={t.firstTitle}
                value={name}
                maxLength={64}
                autoFocus
                onPaste={onPastedSecret((found, text) => {
                  // The name as it was before the paste.
                  setName(name);
                  takeSecret(found, text);
                })}
                isWrong={isNameMissing}
                help={isNameMissing ? t.firstNameMissing : null}
                onText={(text) => {
                  setName(text);
                  setNameMissing(false);
                }}
              />
            </div>
            {way === "imported" ? <ImportedKey author={author} /> : null}
            {keyStore === "memory" ? <Notice kind="warn">{t.keyInMemory}</Notice> : null}
            <Purposes purpose={purpose} isMissing={isPurposeMissing} onChange={setPurpose} />
            {/* No fieldset: WebKitGTK keeps the height that one had before the letters came. */}
            <div role="group" aria-labelledby="first-topics-label" hidden={purpose !== "public"}>
              <p id="first-topics-label" className="setting-label">
                {t.topicsToBegin}
              </p>
              <ul className="first-topics">
                {topics.map((topic) => (
                  <FirstTopic
                    key={topic.name}
                    name={topic.name}
                    isOn={topic.isOn}
                    onChange={(isOn) => {
                      setTopics(
                        topics.map((one) => (one.name === topic.name ? { ...one, isOn } : one)),
                      );
                    }}
                  />
                ))}
                <li className="first-topic">
                  <Plus size={18} strokeWidth={1.75} aria-hidden="true" />
                  <input
                    ref={field}
                    className="first-add"
                    aria-label={t.addTopic}
                    placeholder={isPhone() ? t.phone.topicExample : t.topicExample}
                    value={typed}
                    onPaste={onPastedSecret((found, text) => {
                      setTyped("");
                      takeSecret(found, text);
                    })}
                    onChange={(event) => {
                      setTyped(event.target.value);
                    }}
                    onKeyDown={(event) => {
                      if (event.key !== "Enter" || isComposing(event.nativeEvent)) return;
                      // With nothing to add, the key opens kukuri, as in the other fields.
                      if (typed.trim() === "") return;
                      event.preventDefault();
                      void add();
                    }}
                    autoComplete="off"
                  />
                  <kbd>Enter</kbd>
                </li>
              </ul>
              <p className="help">{t.publicMeans}</p>
            </div>
          </div>
          {failure === null || way === "key" || way === "device" ? null : (
            <ErrorNotice
              error={failure}
              {...(failure.code === "refused" && !comesBack
                ? { text: t.private.add.notAtStart }
                : {})}
            />
          )}
          {hasInvite ? (
            <Notice kind="info" isAlert>
              {hasLink ? t.community.link.waits : t.private.add.inviteWaits}
            </Notice>
          ) : null}
          {secret === null || comesBack ? null : <SecretNotice secret={secret} />}
          <div className="first-end" hidden={comesBack}>
            <Button look="main" size="large" type="submit" aria-busy={isBusy}>
              {isBusy ? t.opening : t.openKukuri}
            </Button>
            <p className="first-remark">{t.unreviewed}</p>
          </div>
        </Form>
      </main>
    </div>
  );
}

type WaysProps = { way: Way; onChange: (way: Way) => void };

function Ways({ way, onChange }: WaysProps) {
  const t = useText();
  const ways = [
    { value: "new", Icon: Sprout, label: t.newHere },
    { value: "key", Icon: KeyRound, label: t.haveKey },
    { value: "backup", Icon: ArchiveRestore, label: t.devices.restore },
    { value: "device", Icon: MonitorSmartphone, label: t.devices.other },
  ] as const;
  const isChosen = (value: Way) => value === (way === "imported" ? "key" : way);
  return (
    <div className="ways" role="radiogroup" aria-label={t.howToBegin}>
      {ways.map(({ value, Icon, label }) => (
        <Choice
          key={value}
          {...{ Icon, label }}
          name="way"
          checked={isChosen(value)}
          // A key that was brought along stays; there is no new one to go back to.
          disabled={way === "imported" && value === "new"}
          onChange={() => {
            onChange(value);
          }}
        />
      ))}
    </div>
  );
}

const PURPOSES = [
  ["invite", MailOpen],
  ["private", Lock],
  ["public", Hash],
] as const;

type PurposesProps = {
  purpose: Adding | null;
  isMissing: boolean;
  onChange: (purpose: Adding) => void;
};

/** None is chosen at first, so that nobody joins a public topic by pressing Enter. */
function Purposes({ purpose, isMissing, onChange }: PurposesProps) {
  const p = useText().start;
  return (
    <div className="purposes" role="radiogroup" aria-labelledby="first-purpose">
      <p id="first-purpose" className="setting-label">
        {p.purpose}
      </p>
      {isMissing && purpose === null ? (
        <p className="help help-error" role="alert">
          {p.purposeMissing}
        </p>
      ) : null}
      {PURPOSES.map(([value, Icon]) => (
        <Choice
          key={value}
          Icon={Icon}
          label={p.purposes[value].name}
          help={p.purposes[value].help}
          name="purpose"
          value={value}
          checked={purpose === value}
          onChange={() => {
            onChange(value);
          }}
        />
      ))}
    </div>
  );
}

type ChoiceProps = ComponentProps<"input"> & { Icon: typeof Hash; label: string; help?: string };

function Choice({ Icon, label, help, ...input }: ChoiceProps) {
  return (
    <label className="way">
      <input type="radio" className="way-input" {...input} />
      <Icon size={18} strokeWidth={1.75} aria-hidden="true" />
      <span>
        <span className="way-name">{label}</span>
        {help === undefined ? null : <span className="way-help">{help}</span>}
      </span>
    </label>
  );
}

function ImportedKey({ author }: { author: AuthorView }) {
  const t = useText();
  return (
    <div className="key-card">
      <KeyRound size={18} strokeWidth={1.75} aria-hidden="true" />
      <div className="grow">
        <h2 className="key-title">{t.isThisYou}</h2>
        <p className="key-text">{t.isThisYouMore}</p>
        <p className="key">{shortNpub(author.npub)}</p>
      </div>
    </div>
  );
}

type FirstTopicProps = { name: string; isOn: boolean; onChange: (isOn: boolean) => void };

function FirstTopic({ name, isOn, onChange }: FirstTopicProps) {
  const t = useText();
  const about: Readonly<Record<string, string>> = {
    global: t.globalAbout,
    announcements: t.announcementsAbout,
  };
  return (
    <li>
      <label className="first-topic">
        <input
          type="checkbox"
          className="checkbox"
          checked={isOn}
          onChange={(event) => {
            onChange(event.target.checked);
          }}
        />
        <Hash size={16} strokeWidth={1.75} aria-hidden="true" />
        <bdi className="first-topic-name ellipsis">{name}</bdi>
        <span className="first-topic-about">{about[name] ?? t.topicAbout}</span>
      </label>
    </li>
  );
}
