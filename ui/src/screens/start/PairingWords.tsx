// The three words that the new device shows while its other device asks whether to allow it.
import { useText } from "../../i18n";
import { SafetyWords } from "../private/SafetyWords";
import { useSetupProgress } from "./useSetupProgress";

export function PairingWords() {
  const p = useText().devices;
  const words = useSetupProgress()?.words;
  if (words === undefined) return null;
  return (
    <div role="status">
      <p className="help">{p.allowThere}</p>
      <SafetyWords words={words} />
    </div>
  );
}
