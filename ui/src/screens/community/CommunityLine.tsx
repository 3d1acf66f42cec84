// Above the composer of a community: its rules for a newcomer, where the user stands, and for a moderator
// how many newcomers wait. Without a founder: one who has approved the user.
import { useLayoutEffect, useRef, useState } from "react";
import { FoldButton, LinkButton } from "../../components/Button";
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
  const { about, role, hidden_by } = community;
  const newcomers = role === "host" ? community.newcomers : 0;
  const standing =
    hidden_by !== null
      ? c.youAreHidden(isolated(nameOf(hidden_by)))
      : role === "newcomer"
        ? c.youWait
        : null;
  if (standing === null && newcomers === 0) return null;
  return (
    <div className="community-line">
      {role !== "newcomer" || about === "" ? null : <Rules key={about} text={about} />}
      {standing === null ? null : <p>{standing}</p>}
      {newcomers === 0 ? null : (
        <LinkButton
          onClick={() => {
            useView.getState().setOverlay({ kind: "community", topic, list: "newcomers" });
          }}
        >
          {c.waiting(newcomers)}
        </LinkButton>
      )}
    </div>
  );
}

/** Long rules show their first lines until the user asks for all. */
function Rules({ text }: { text: string }) {
  const t = useText();
  const box = useRef<HTMLDivElement>(null);
  const [isCut, setCut] = useState(false);
  const [isOpen, setOpen] = useState(false);
  useLayoutEffect(() => {
    setCut(box.current !== null && box.current.scrollHeight > box.current.clientHeight);
  }, []);
  return (
    <section className="community-rules" aria-label={t.community.found.about}>
      <div ref={box} className={isOpen ? "community-rules-all" : "community-rules-first"}>
        <PostText text={text} names={NO_NAMES} own={null} />
      </div>
      {isCut ? (
        <FoldButton isOpen={isOpen} onToggle={setOpen} words={[t.showAll, t.showLess]} />
      ) : null}
    </section>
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
        <LinkButton onClick={() => void offerFounder(topic, founder)}>{c.open}</LinkButton>
        <LinkButton
          onClick={() => {
            readNews([item]);
          }}
        >
          {c.later}
        </LinkButton>
      </span>
    </div>
  );
}
