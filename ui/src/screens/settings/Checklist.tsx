// What is left to do after a device was removed: one line for each device that is not paired and for
// each private topic, with buttons for the steps that the window can take.
import { useId, type ReactNode } from "react";
import { Button } from "../../components/Button";
import { moveFocus } from "../../components/focus";
import { ErrorNotice } from "../../components/Notice";
import { KnotSign } from "../../components/signs/KnotSign";
import { Told } from "../../components/Told";
import { useAsking } from "../../components/useAsking";
import { useRead } from "../../components/useRead";
import { mayTalkAnew, openSteps } from "../../domain/checklist";
import type { Knot } from "../../domain/lanes";
import { isolated, nameOf } from "../../domain/names";
import { useText, type Text } from "../../i18n";
import { ownDeviceName } from "../../i18n/device-names";
import * as ipc from "../../ipc";
import type { AuthorId, AuthorView, ChecklistLine, OwnDevicesView } from "../../ipc/bindings";
import { useDevices } from "../../stores/devices";
import { talkTo } from "../../stores/requests";
import { useTitles, useTopics } from "../../stores/topics";
import { useView, type Overlay } from "../../stores/view";
import { ADD_DEVICE_ID } from "./AddDevice";
import { keepsCure, ReplacementStep } from "./Replacement";

/** The heading, which gets the focus after a removal. */
export const CHECKLIST_ID = "checklist-title";

type Action = { label: string; run: () => void };

export function Checklist() {
  const t = useText();
  const p = t.devices.checklist;
  const { view, load } = useDevices();
  const { error, ask } = useAsking();
  const title = useTitles();
  if (view === null || view.is_removed) return null;
  const { removed, unpaired, lines, elsewhere, open_requests } = view.checklist;
  if (removed.length + unpaired.length + elsewhere.length === 0) return null;
  const open = openSteps(view.checklist);
  const talkAnew = (topic: string, person: AuthorId) =>
    void ask(async () => {
      const { author } = await ipc.profile(person);
      const failed = await useTopics.getState().leave(topic);
      if (failed !== null && failed.code !== "not_joined") throw new ipc.CommandFailed(failed);
      await talkTo(author);
      await load();
    });
  return (
    <section className="setting" aria-labelledby={CHECKLIST_ID}>
      <h3 id={CHECKLIST_ID} className="setting-label" tabIndex={-1}>
        {p.title}{" "}
        <span role="status" className={open > 0 ? "chip chip-warn" : "chip chip-neutral"}>
          {p.steps(open)}
        </span>
      </h3>
      {removed.length === 0 ? null : (
        <p className="help">
          {p.removed(removed.map((one) => ownDeviceName(one.peer_id, view, t)))}
        </p>
      )}
      <ul className="checklist">
        {unpaired.map((peer) => (
          <Line
            key={peer}
            knot="waiting"
            name={ownDeviceName(peer, view, t)}
            actions={actionsOfUnpaired(peer, view, t)}
          >
            {p.unpaired}
          </Line>
        ))}
        {lines.map((line) => (
          <Line
            key={line.topic_id}
            knot={knotOf(line)}
            name={isolated(title(line.topic))}
            actions={
              keepsCure(line)
                ? actionsOf(line, mayTalkAnew(view.checklist) ? talkAnew : null, t)
                : []
            }
            step={
              line.replacement && <ReplacementStep line={line} replacement={line.replacement} />
            }
          >
            {sentenceOf(line, t)}
          </Line>
        ))}
        {elsewhere.flatMap(({ peer_id, lines: its }) =>
          its.map((line) => (
            <Line
              key={line.topic_id}
              knot={knotOf(line)}
              name={isolated(title(line.topic))}
              actions={[]}
            >
              {p.elsewhere(ownDeviceName(peer_id, view, t))} {sentenceOf(line, t)}
            </Line>
          )),
        )}
      </ul>
      {error === null ? null : <ErrorNotice error={error} title={t.notLeft} />}
      {open_requests.length === 0 ? null : <OpenRequests senders={open_requests} />}
      <p className="help">{p.unseen}</p>
      {removed.every((one) => one.is_wiped) ? null : (
        <>
          <p className="help">{p.identity}</p>
          <p className="help">{p.phone}</p>
        </>
      )}
    </section>
  );
}

function knotOf({ cure, unheard }: ChecklistLine): Knot {
  if (cure.what === "shut_out") return unheard.length === 0 ? "done" : "trying";
  return cure.what === "keep_running" ? "trying" : "waiting";
}

function sentenceOf({ cure, heard, unheard }: ChecklistLine, t: Text): string {
  const p = t.devices.checklist;
  if (cure.what !== "shut_out" || heard.length === 0) return p.cures[cure.what];
  const named = (people: readonly AuthorView[]) => people.map((one) => isolated(nameOf(one)));
  return unheard.length === 0 ? p.heard(named(heard)) : p.partly(named(heard), named(unheard));
}

type LineProps = {
  knot: Knot;
  name: string;
  actions: readonly Action[];
  /** Stands in place of the sentence. */
  step?: ReactNode;
  children: ReactNode;
};

function Line({ knot, name, actions, step, children }: LineProps) {
  const nameId = useId();
  return (
    <li>
      <KnotSign kind={knot} />
      <div className="grow">
        <p id={nameId} className="device-name">
          {name}
        </p>
        {step ?? <p className="checklist-cure">{children}</p>}
        {actions.length === 0 ? null : (
          <div className="device-buttons">
            {actions.map(({ label, run }) => (
              <Button key={label} size="small" aria-describedby={nameId} onClick={run}>
                {label}
              </Button>
            ))}
          </div>
        )}
      </div>
    </li>
  );
}

const opening = (label: string, overlay: Overlay): Action => ({
  label,
  run: () => {
    useView.getState().setOverlay(overlay);
  },
});

function actionsOfUnpaired(peer: string, view: OwnDevicesView, t: Text): Action[] {
  const toAdding = () => {
    moveFocus(document.querySelector<HTMLElement>(`#${ADD_DEVICE_ID} :checked`));
  };
  return [
    view.can_add
      ? { label: t.devices.checklist.pairIt, run: toAdding }
      : opening(t.devices.pairAgain.title, { kind: "pair-again" }),
    opening(t.devices.remove, { kind: "remove-device", peer }),
  ];
}

/** `talkAnew` is null while other lines are open. */
function actionsOf(
  { topic_id: topic, cure }: ChecklistLine,
  talkAnew: ((topic: string, person: AuthorId) => void) | null,
  t: Text,
): Action[] {
  const members: Action = {
    label: t.devices.checklist.showMembers,
    run: () => {
      const { openTopic, setPanel } = useView.getState();
      openTopic(topic);
      setPanel(true);
    },
  };
  switch (cure.what) {
    case "talk_anew": {
      if (talkAnew === null) return [];
      const run = () => {
        talkAnew(topic, cure.with);
      };
      return [{ label: t.devices.checklist.talkAnew, run }];
    }
    case "found_anew":
      return [
        opening(t.devices.checklist.found, { kind: "join", as: "private" }),
        opening(t.leaveTopic, { kind: "leave", topic }),
      ];
    case "return_as_owner":
      return [opening(t.private.return.do, { kind: "return", topic })];
    case "ask_owner":
    case "ask_admin":
      return [members, opening(t.private.add.invite, { kind: "join", as: "invite" })];
    case "use_full_device":
      return [members];
    case "keep_running":
    case "shut_out":
      return [];
  }
}

function OpenRequests({ senders }: { senders: readonly AuthorId[] }) {
  const t = useText();
  // After a failure the sentence stands without names.
  const { value: profiles } = useRead(
    (ids: typeof senders) => Promise.all(ids.map(ipc.profile)),
    [senders],
  );
  const names = (profiles ?? []).map(({ author }) => isolated(nameOf(author)));
  return (
    <p className="checklist-cure">
      <Told text={t.devices.checklist.requests(names)} />
    </p>
  );
}
