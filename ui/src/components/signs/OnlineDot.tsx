// The dot of a person who is online. It sits on the corner of its positioned parent, usually a face.
import { useText } from "../../i18n";

export function OnlineDot() {
  return <span className="online-dot" role="img" aria-label={useText().frame.online} />;
}
