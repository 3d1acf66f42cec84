// In the panel of a talk: the other topics that the user shares with its person.
import { TopicPicture } from "../../components/TopicPicture";
import { useRead } from "../../components/useRead";
import { isolated, originalTitleOf, titleOf } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AuthorView, TopicView } from "../../ipc/bindings";
import { useTopics } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";
import { MEMBERS } from "../../stores/app/queries";

export function SharedTopics({ person: { pubkey } }: { person: AuthorView }) {
  const t = useText();
  const topics = useTopics((store) => store.topics);
  // After a failure the section is left out. The person's card says what is wrong.
  const ids =
    useRead(ipc.person, [pubkey], { after: [topics.length], on: MEMBERS }).value?.topic_ids ?? [];
  const shared = topics.filter(({ id, talk }) => talk === undefined && ids.includes(id));
  if (shared.length === 0) return null;
  return (
    <section className="members-group">
      <h3 className="section-title">{t.frame.sharedTopics}</h3>
      <ul>
        {shared.map((topic) => (
          <li key={topic.id}>
            <button
              type="button"
              className="member"
              onClick={() => {
                useView.getState().openTopic(topic.id);
              }}
            >
              <TopicPicture topic={topic} size={32} />
              <span className="grow">
                <span className="member-head">
                  <bdi className="name ellipsis">{titleOf(topic)}</bdi>
                </span>
                <span className="member-remark ellipsis">
                  <Note topic={topic} />
                </span>
              </span>
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Note({ topic }: { topic: TopicView }) {
  const p = useText().frame;
  const isPrivate = topic.visibility === "private";
  // After a failure only the number is missing.
  const { value } = useRead(isPrivate ? ipc.members : null, [topic.id]);
  const people = value?.members.length || null;
  const original = originalTitleOf(topic);
  if (original !== null) return p.originalName(isolated(original));
  return isPrivate ? p.privateTopic(people) : p.publicTopic;
}
