// Chooses the screen by where the app stands. Who puts it into a page starts the app beside it.
import { useEffect } from "react";
import { watchHands } from "./components/focus";
import { Mark } from "./components/signs/Mark";
import { Toasts } from "./components/Toasts";
import { isolated } from "./domain/names";
import { useText } from "./i18n";
import { Blocked, FirstStart } from "./screens/deferred";
import { Shell } from "./screens/shell/Shell";
import { useApp } from "./stores/app/app";
import { useSettings } from "./stores/app/settings";
import { watchTimeZone } from "./stores/app/time-zone";

export function App() {
  const t = useText();
  const state = useApp((store) => store.state);
  const load = useSettings((store) => store.load);
  useEffect(watchHands, []);
  useEffect(watchTimeZone, []);
  // The configuration may be readable only at a later stage.
  useEffect(() => {
    void load();
  }, [state.stage, load]);
  switch (state.stage) {
    case "starting":
      return (
        <main className="starting">
          <Mark size={32} />
          <p role="status">{t.starting}</p>
        </main>
      );
    case "erased":
      return (
        <main className="empty erased">
          <Mark size={32} />
          <h1 className="heading">{t.devices.erase.done}</h1>
          <p role="status">{t.devices.erase.next}</p>
          {state.kept.length === 0 ? null : (
            <p className="help">{t.devices.erase.kept(state.kept.map(isolated))}</p>
          )}
        </main>
      );
    case "blocked":
      return (
        <>
          <Blocked error={state.error} keys={state.keys} />
          <Toasts />
        </>
      );
    case "first_start":
      return (
        <>
          <FirstStart
            author={state.author}
            keyStore={state.key_store}
            suggested={state.suggested}
          />
          <Toasts />
        </>
      );
    case "ready":
      return <Shell status={state.status} />;
  }
}
