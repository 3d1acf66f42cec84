// Above the composer: what keeps posts from coming or going, if anything does.
import { TriangleAlert } from "lucide-react";
import { LinkButton } from "../../components/Button";
import { clock } from "../../domain/time";
import { useLanguage, useText, type Text } from "../../i18n";
import type { Language, TopicView } from "../../ipc/bindings";
import { useMembers } from "../../stores/people/members";
import { useView } from "../../stores/app/view";

export function Trouble({ topic }: { topic: TopicView }) {
  const t = useText();
  const language = useLanguage();
  const offlineSince = useMembers((store) => store.offlineSince);
  const sentence = sentenceOf(topic, offlineSince, t, language);
  return (
    <div aria-live="polite">
      {sentence === null ? null : (
        <p className="trouble">
          <TriangleAlert size={14} strokeWidth={2} aria-hidden="true" />
          <span>{sentence}</span>
          <LinkButton
            onClick={() => {
              useView.getState().openTab("connection");
            }}
          >
            {t.why}
          </LinkButton>
        </p>
      )}
    </div>
  );
}

function sentenceOf(
  topic: TopicView,
  offlineSince: number | null,
  t: Text,
  language: Language,
): string | null {
  if (topic.stalled !== null) return t.stalled[topic.stalled.reason];
  if (offlineSince !== null) {
    const hasMembers = topic.visibility === "private" && topic.talk === undefined;
    return (hasMembers ? t.private.offline : t.noNetworkSince)(clock(offlineSince, language));
  }
  if (topic.clock.dispute !== null) return t.clock(topic.clock.dispute);
  // The limits of the plain topic keep nothing from the timeline of a circle.
  const isTouched = topic.founder === undefined || topic.limits?.is_circle_flooded === true;
  return isTouched ? (limitSentences(topic, t)[0] ?? null) : null;
}

/** A sentence for each limit that the topic has reached. */
export function limitSentences({ limits, founder }: TopicView, t: Text): string[] {
  if (limits === undefined) return [];
  const isPlain = founder === undefined;
  const sentences: string[] = [];
  if (limits.is_circle_flooded) sentences.push(t.limits.flooded);
  else if (limits.is_flooded) sentences.push(isPlain ? t.limits.flooded : t.limits.floodedOutside);
  if (limits.is_full) sentences.push(isPlain ? t.limits.full : t.limits.fullOutside);
  return sentences;
}
