// "Restore a backup": its file is opened, then the lost devices are named, and only then the profile
// comes back.
import { useState, type Ref } from "react";
import { Avatar } from "../../components/Avatar";
import { Button } from "../../components/Button";
import { FileField } from "../../components/FileField";
import { LossQuestions } from "../../components/LossQuestions";
import { Name } from "../../components/Name";
import { SecretField } from "../../components/SecretField";
import { useAsking } from "../../components/useAsking";
import { Working } from "../../components/Working";
import { WORST_LOSS } from "../../domain/checklist";
import { givenName, isolated, nameOf } from "../../domain/names";
import { daysSince } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import { meaningOf } from "../../i18n/errors";
import * as ipc from "../../ipc";
import type { OpenedBackupView } from "../../ipc/bindings";
import { useApp } from "../../stores/app/app";
import { BackupFiles } from "../files/BackupFiles";
import { useSetupProgress } from "./useSetupProgress";
import { isAboutPassphrase, WayForm, type WayHandle } from "./WayForm";

export function Restore({ handle }: { handle: Ref<WayHandle> }) {
  const t = useText();
  const language = useLanguage();
  const { isBusy, restore } = useApp();
  const { isBusy: isOpening, error: refused, ask, forget } = useAsking();
  const [file, setFile] = useState("");
  const [passphrase, setPassphrase] = useState("");
  const [opened, setOpened] = useState<OpenedBackupView | null>(null);
  // Null until the user has answered: a hasty Enter would leave a stolen device in.
  const [answer, setAnswer] = useState<readonly string[] | null>(null);
  const [isAnswerMissed, setAnswerMissed] = useState(false);
  const lost = answer ?? [];
  const [loss, setLoss] = useState(WORST_LOSS);
  const isPassphraseWrong = isAboutPassphrase(refused);
  const isFileWrong = refused !== null && !isPassphraseWrong;
  const why =
    refused === null ? null : (t.devices.fileWrong[refused.code] ?? meaningOf(refused, language));
  const open = async () => {
    setOpened(await ipc.openBackup(file, passphrase));
    setPassphrase("");
  };
  const use = () => {
    if (opened === null) void ask(open);
    else if (answer === null && opened.devices.length > 0) setAnswerMissed(true);
    else void restore([...lost], loss);
  };
  if (opened !== null) {
    const { author, devices } = opened;
    return (
      <WayForm handle={handle} refused={null} onUse={use}>
        <p role="status">{t.devices.opened}</p>
        <div className="key-card">
          <Avatar pubkey={author.pubkey} size={40} />
          <div className="grow">
            <Name author={author} />
            <p className="key-text">
              {t.devices.holds(opened, daysSince(Date.parse(opened.made_at), Date.now()))}
            </p>
            {opened.file.endsWith(file.trim().replace(/^~/, "")) ? null : (
              <p className="key-text">{t.devices.newest(isolated(opened.file))}</p>
            )}
            <BackupFiles files={opened.files} />
          </div>
        </div>
        {devices.length === 0 ? null : (
          <fieldset>
            <legend className="setting-label">{t.devices.whichGone}</legend>
            <p className="help">{t.devices.lockedOut}</p>
            {devices.map((device) => (
              <label key={device.peer_id} className="choice">
                <input
                  type="checkbox"
                  className="checkbox"
                  checked={lost.includes(device.peer_id)}
                  onChange={(event) => {
                    const others = lost.filter((one) => one !== device.peer_id);
                    const ticked = event.target.checked ? [...others, device.peer_id] : others;
                    setAnswer(ticked.length === 0 ? null : ticked);
                  }}
                />
                <span>
                  {givenName(device.name) ?? t.devices.named(device.peer_id)}
                  <span className="help">
                    {[
                      ...(device.made_backup ? [t.devices.madeIt] : []),
                      t.devices.topics(device.topics.map(isolated)),
                    ].join(t.between)}
                  </span>
                </span>
              </label>
            ))}
            <label className="choice">
              <input
                type="checkbox"
                className="checkbox"
                checked={answer?.length === 0}
                onChange={(event) => {
                  setAnswer(event.target.checked ? [] : null);
                }}
              />
              {t.devices.noneGone}
            </label>
            {isAnswerMissed && answer === null ? (
              <p className="help help-error" role="alert">
                {t.devices.sayWhich}
              </p>
            ) : null}
          </fieldset>
        )}
        {lost.length === 0 ? null : <LossQuestions loss={loss} onChange={setLoss} />}
        <p className="help">{t.devices.lacksLater}</p>
        <p className="help">{t.devices.auto.afterRestore}</p>
        <div className="device-buttons">
          <Button look="main" aria-busy={isBusy} onClick={use}>
            {t.devices.bringBack(isolated(nameOf(author)))}
          </Button>
          <Button
            onClick={() => {
              setOpened(null);
              setAnswer(null);
              setAnswerMissed(false);
            }}
          >
            {t.devices.chooseAnother}
          </Button>
        </div>
      </WayForm>
    );
  }
  return (
    <WayForm key="file" handle={handle} refused={refused} onUse={use}>
      <FileField
        purpose="read"
        takesFolder
        label={t.devices.backupFile}
        value={file}
        isWrong={isFileWrong}
        help={isFileWrong ? why : t.devices.backupFileHelp}
        onText={(text) => {
          setFile(text);
          forget();
        }}
      />
      <SecretField
        label={t.itsPassphrase}
        value={passphrase}
        isWrong={isPassphraseWrong}
        help={isPassphraseWrong ? why : null}
        onChange={(text) => {
          setPassphrase(text);
          forget();
        }}
      />
      <div className="device-buttons">
        <Button aria-busy={isOpening} onClick={use}>
          {t.devices.open}
        </Button>
        {isOpening ? <Opening /> : null}
      </div>
    </WayForm>
  );
}

function Opening() {
  return <Working progress={useSetupProgress()} />;
}
