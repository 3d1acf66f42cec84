// Stands in for the sections of the device settings that wait for an answer of the node.
import { useText } from "../../i18n";

export function Loading() {
  return <p className="help">{useText().devices.loading}</p>;
}
