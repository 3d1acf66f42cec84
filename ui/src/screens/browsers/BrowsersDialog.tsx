// "Use kukuri on your phone": the code that signs a browser in, and the browsers that are signed in.
import { useState } from "react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { ErrorNotice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { useRead } from "../../components/useRead";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { BrowserView } from "../../ipc/bindings";
import { useSettings } from "../../stores/app/settings";
import { Switch } from "../settings/fields";
import { AppAddress } from "./AppAddress";
import { BrowserList, OpenInLeft, SignOutQuestion } from "./BrowserList";
import { MailboxChanges } from "./MailboxChanges";
import { Offer, Question } from "./Offer";
import { useOffer } from "./useOffer";

/** No event tells that a browser came or went. */
const LIST_MS = 2000;

export function BrowsersDialog({ onClose }: { onClose: () => void }) {
  const t = useText().browsers;
  const {
    value: view,
    error: notListed,
    reload: load,
  } = useRead(ipc.browsers, [], { everyMs: LIST_MS, isLive: true });
  const { offer, state, show, answer } = useOffer(load);
  const { isBusy, error, ask } = useAsking();
  const [isEndingAll, setEndingAll] = useState(false);
  const browsers = view?.browsers ?? [];
  const [removed, setRemoved] = useState<readonly BrowserView[]>([]);
  const remove = async (id: string, closesInvites: boolean) => {
    const browser = await ipc.removeBrowser(id, closesInvites);
    setRemoved((earlier) => [...earlier.filter((one) => one.id !== id), browser]);
  };
  // A thief may have signed the browser out himself.
  const signedOut = [
    ...browsers.filter(
      ({ id, is_signed_out }) => is_signed_out && removed.every((one) => one.id !== id),
    ),
    ...removed,
  ];
  const endAll = (closesInvites: boolean) =>
    ask(async () => {
      await answer(false);
      // Also those that a terminal has shown.
      await ipc.endBrowserCodes();
      // One may have signed in since the list was read.
      for (const { id } of (await ipc.browsers()).browsers) {
        await remove(id, closesInvites);
      }
      setEndingAll(false);
      await load();
    });
  const footer =
    state?.state === "asking" ? (
      <>
        <span className="help grow">{t.otherWords}</span>
        <Button autoFocus onClick={() => void ask(() => answer(false))}>
          {t.refuse}
        </Button>
        <Button look="main" onClick={() => void ask(() => answer(true))}>
          {t.allow}
        </Button>
      </>
    ) : (
      <div className="browsers-foot">
        {isEndingAll ? (
          <SignOutQuestion
            browsers={browsers}
            text={t.signOutAllAsk}
            verb={t.signOutAll}
            onSignOut={(closesInvites) => void endAll(closesInvites)}
            onCancel={() => {
              setEndingAll(false);
            }}
          />
        ) : (
          <>
            {browsers.length === 0 ? null : (
              <Button
                look="danger"
                onClick={() => {
                  setEndingAll(true);
                }}
              >
                {t.signOutAll}
              </Button>
            )}
            <span className="grow" />
            <Button look={offer === null ? "plain" : "main"} onClick={onClose}>
              {t.done}
            </Button>
          </>
        )}
      </div>
    );
  const failure = error ?? notListed;
  return (
    <Dialog title={t.title} onClose={onClose} footer={footer}>
      <div className="browsers">
        {state?.state === "asking" ? (
          <Question words={state.words} agent={state.agent} />
        ) : (
          <>
            <Offer
              offer={offer}
              state={state}
              view={view}
              isBusy={isBusy}
              onShow={(isLan) => void ask(() => show(isLan))}
            />
            {/* A change starts the node anew, which would end the code. */}
            {offer === null ? <AppAddress /> : null}
            <KeepRunning />
            <BrowserList browsers={browsers} onChanged={load} onRemove={remove} />
            {removed.map((browser) => (
              <OpenInLeft key={browser.id} browser={browser} />
            ))}
            {signedOut.map((browser) => (
              <MailboxChanges key={browser.id} browser={browser} />
            ))}
          </>
        )}
        {failure === null ? null : <ErrorNotice error={failure} />}
      </div>
    </Dialog>
  );
}

function KeepRunning() {
  const t = useText();
  const { settings, change } = useSettings();
  return (
    <Switch
      label={t.closed.keepRunning}
      help={settings.has_tray ? t.browsers.whileAwake : t.closed.noTray}
      isOn={settings.keep_running}
      onChange={(keep_running) => void change({ keep_running })}
    />
  );
}
