// In the inbox: somebody joined with an invite of the user.
import { Avatar } from "../../components/Avatar";
import { Name } from "../../components/Name";
import { TopicName } from "../../components/TopicName";
import { clock } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import type { Join } from "../../stores/private/joins";
import { useView } from "../../stores/app/view";

export function Joined({ join: { topic, at, by, once } }: { join: Join }) {
  const t = useText();
  const language = useLanguage();
  return (
    <button
      type="button"
      className="inbox-item"
      onClick={() => {
        useView.getState().openTopic(topic);
      }}
    >
      <Avatar pubkey={by.pubkey} size={28} />
      <span className="inbox-body">
        <span className="inbox-head">
          <span className="grow">
            <Name author={by} /> {t.inbox.joined}
          </span>
          <time dateTime={at}>{clock(Date.parse(at), language)}</time>
        </span>
        <TopicName id={topic} />
        <span className="inbox-text">{t.inbox.joinedMeans(once)}</span>
      </span>
    </button>
  );
}
