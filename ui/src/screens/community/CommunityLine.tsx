// Above the composer of a community: its rules for a newcomer, where the user stands, and how many
// newcomers wait. Without a founder: one who has welcomed the user.
import { PostText } from "../../components/post/PostText";
import { isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import { readNews, useCommunities, useCommunity } from "../../stores/topics/community";
import { offerFounder } from "../../stores/topics/topic-links";
import { useTopic } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";

const NO_NAMES: readonly string[] = [];

export function CommunityLine({ topic }: { topic: string }) {
  const c = useText().community;
  const community = useCommunity(topic);
  if (community === undefined) return <Offer id={topic} />;
  const { about, role, hidden_by, newcomers } = community;
  const standing =
    hidden_by !== null
      ? c.youAreHidden(isolated(nameOf(hidden_by)))
      : role === "newcomer"
        ? c.youWait
        : null;
  if (standing === null && newcomers === 0) return null;
  return (
    <div className="community-line">
      {role !== "newcomer" || about === "" ? null : (
        <section className="community-rules" aria-label={c.found.about}>
          <PostText text={about} names={NO_NAMES} own={null} />
        </section>
      )}
      {standing === null ? null : <p>{standing}</p>}
      {newcomers === 0 ? null : (
        <button
          type="button"
          className="link"
          onClick={() => {
            useView.getState().setOverlay({ kind: "community", topic, list: "newcomers" });
          }}
        >
          {c.waiting(newcomers)}
        </button>
      )}
    </div>
  );
}

function Offer({ id }: { id: string }) {
  const c = useText().community.offer;
  const topic = useTopic(id);
  const item = useCommunities(({ news }) =>
    news.find((one) => one.topic_id === id && one.is_offer === true && one.is_new),
  );
  const founder = item?.by ?? null;
  if (topic === undefined || item === undefined || founder === null) return null;
  return (
    <div className="community-line">
      <p>{c.line(`${isolated(nameOf(founder))} (…${founder.npub.slice(-4)})`)}</p>
      <span className="community-decide">
        <button type="button" className="link" onClick={() => void offerFounder(topic, founder)}>
          {c.open}
        </button>
        <button
          type="button"
          className="link"
          onClick={() => {
            readNews([item]);
          }}
        >
          {c.later}
        </button>
      </span>
    </div>
  );
}
