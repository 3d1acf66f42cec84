// What a line of the checklist says while this device replaces a stolen key.
import { Button } from "../../components/Button";
import { isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import type { ChecklistLine, Replacement } from "../../ipc/bindings";
import { useView } from "../../stores/app/view";
import { SafetyWords } from "../private/SafetyWords";
import { Recreated, Unmade } from "./Recreate";

/** Whether the buttons of the line's cure still help. */
export const keepsCure = ({ replacement }: ChecklistLine): boolean =>
  replacement === undefined || replacement.what === "phone";

type StepProps = { line: ChecklistLine; replacement: Replacement };

export function ReplacementStep({ line, replacement }: StepProps) {
  const p = useText().newKeys;
  switch (replacement.what) {
    case "phone":
      return (
        <>
          <p className="checklist-cure">
            {p.phone(replacement.people.map((one) => isolated(nameOf(one))))}
          </p>
          <SafetyWords words={replacement.words} />
          <p className="checklist-cure">{line.cure.what === "talk_anew" ? p.orAnew : p.orTicket}</p>
        </>
      );
    case "returning":
      return replacement.is_alone ? (
        <Alone topic={line.topic_id} />
      ) : (
        <p className="checklist-cure">{p.returning}</p>
      );
    case "fetch_owner_key":
      return <Unmade topic={line.topic_id} why={p.fetchOwnerKey} />;
    case "remake":
      return replacement.remade === null ? (
        <Unmade topic={line.topic_id} why={p.recreate.why} />
      ) : (
        <Recreated old={line.topic_id} recreated={replacement.remade} />
      );
  }
}

function Alone({ topic }: { topic: string }) {
  const t = useText();
  const endWait = () => {
    useView.getState().setOverlay({ kind: "return-alone", topic });
  };
  return (
    <>
      <p className="checklist-cure">{t.newKeys.alone}</p>
      <div className="device-buttons">
        <Button size="small" onClick={endWait}>
          {t.private.return.alone.open}
        </Button>
      </div>
    </>
  );
}
