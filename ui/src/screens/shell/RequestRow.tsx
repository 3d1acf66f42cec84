// A request to talk from somebody whom the user knows, in the list. It looks like the talk, and a tap accepts it.
import { Face } from "../../components/Face";
import { NameKey } from "../../components/Name";
import { unreadOf } from "../../domain/first-messages";
import { langOf } from "../../domain/language";
import { listTime } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import type { RequestView } from "../../ipc/bindings";
import { useHasNamesake, useNameOf } from "../../stores/people/contacts";
import { useIsPhone } from "../../stores/app/device";
import { acceptRequest } from "../../stores/private/requests";
import { FirstText } from "../inbox/FirstText";
import { Unread } from "./TopicRow";
import { useToday } from "./useToday";

export function RequestRow({ request }: { request: RequestView }) {
  const t = useText();
  const language = useLanguage();
  const today = useToday();
  const { by, at, message } = request;
  const name = useNameOf(by);
  const isNamesake = useHasNamesake(by.pubkey);
  const isPhone = useIsPhone();
  return (
    <li>
      <button
        type="button"
        className="row row-tall row-unread"
        onClick={() => void acceptRequest(request)}
      >
        <Face pubkey={by.pubkey} size={isPhone ? 48 : 40} />
        <span className="grow">
          <span className="row-line">
            <bdi className="row-name ellipsis" lang={langOf(name, language)}>
              {name}
            </bdi>
            {isNamesake ? <NameKey author={by} /> : null}
            <time dateTime={at}>{listTime(Date.parse(at), today, language)}</time>
          </span>
          <span className="row-line">
            <span className="row-last ellipsis">
              {message === undefined ? t.reading.wantsToTalk : <FirstText message={message} />}
            </span>
            <Unread unread={unreadOf(request)} mentions={0} isAccent />
          </span>
        </span>
      </button>
    </li>
  );
}
