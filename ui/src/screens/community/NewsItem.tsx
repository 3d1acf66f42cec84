// In the inbox: newcomers wait for this host, or the user's role has changed.
import { Avatar } from "../../components/Avatar";
import { Name } from "../../components/Name";
import { TopicName } from "../../components/TopicName";
import { TopicPicture } from "../../components/TopicPicture";
import { isolated, titleOf } from "../../domain/names";
import { clock } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import type { CommunityNews } from "../../ipc/bindings";
import { readNews } from "../../stores/topics/community";
import { offerFounder } from "../../stores/topics/topic-links";
import { useTopic } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";

export function NewsItem({ item }: { item: CommunityNews }) {
  const t = useText();
  const language = useLanguage();
  const { topic_id: id, role, by, at, is_offer: isOffer = false } = item;
  const topic = useTopic(id);
  if (topic === undefined) return null;
  return (
    <button
      type="button"
      className="inbox-item"
      onClick={() => {
        const { openTopic, setOverlay } = useView.getState();
        readNews([item]);
        openTopic(id);
        if (role === null) setOverlay({ kind: "community", topic: id, list: "newcomers" });
        else if (isOffer && by !== null) void offerFounder(topic, by);
      }}
    >
      {by === null ? (
        <TopicPicture topic={topic} size={28} />
      ) : (
        <Avatar pubkey={by.pubkey} size={28} />
      )}
      <span className="inbox-body">
        <span className="inbox-head">
          <span className="grow">
            {role === null ? (
              t.community.waiting(item.newcomers)
            ) : by === null ? (
              t.community.became[role](isolated(titleOf(topic)))
            ) : (
              <>
                <Name author={by} /> {isOffer ? t.community.offer.did : t.community.did[role]}
              </>
            )}
          </span>
          <time dateTime={at}>{clock(Date.parse(at), language)}</time>
        </span>
        <TopicName id={id} />
      </span>
      {item.is_new ? <span className="inbox-new" role="img" aria-label={t.inbox.isNew} /> : null}
    </button>
  );
}
