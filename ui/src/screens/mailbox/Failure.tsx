// The last failure of a relay or a file server, with the server's own words as plain text.
import { moment } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import type { RelayError } from "../../ipc/bindings";
import { errorText } from "./sentences";

export function Failure({ error, when }: { error: RelayError; when?: string }) {
  const t = useText();
  const text = errorText(error, t);
  return (
    <>
      <p className="person-how">{when === undefined ? text : t.mailbox.failedAt(text, when)}</p>
      {"detail" in error ? (
        <p className="mailbox-detail selectable" dir="auto">
          {error.detail}
        </p>
      ) : null}
    </>
  );
}

/** Words the time of a server's result, with its date unless that is today. */
export function useMoment(): (time: string) => string {
  const language = useLanguage();
  return (time) => {
    const { isToday, date, clock } = moment(Date.parse(time), Date.now(), language);
    return isToday ? clock : `${date} ${clock}`;
  };
}
