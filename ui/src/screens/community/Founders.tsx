// Before a choice of founder: everybody who has announced a community in the topic, if there is another.
import { useRead } from "../../components/useRead";
import { fullTime } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { TopicView } from "../../ipc/bindings";
import { PersonLine } from "./PersonLine";

/** `chosen` is the key of the founder whom the question is about. */
export function Founders({ topic, chosen }: { topic: TopicView; chosen: string | null }) {
  const c = useText().community.join;
  const language = useLanguage();
  // After a failure the question stands without the list.
  const founders = useRead(ipc.founders, [topic.id]).value ?? [];
  const known = [chosen, topic.founder?.pubkey];
  if (founders.every(({ author }) => known.includes(author.pubkey))) return null;
  return (
    <div className="community-founders">
      <p className="dialog-text">{c.others}</p>
      <ul>
        {founders.map(({ author, first_seen_at }) => (
          <li key={author.pubkey}>
            <PersonLine
              topic={topic.id}
              author={author}
              remark={c.firstSeen(fullTime(Date.parse(first_seen_at), language))}
            />
          </li>
        ))}
      </ul>
    </div>
  );
}
