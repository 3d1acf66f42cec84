// Opens the topic list where there is no room for it, and shows what is unread behind it.
// On a phone it is the arrow that goes back.
import { ChevronLeft, PanelLeft } from "lucide-react";
import { IconButton } from "../../components/Button";
import { badge } from "../../domain/count";
import { countedIn } from "../../domain/first-messages";
import { isConversation } from "../../domain/groups";
import { useText } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { useIsPhone } from "../../stores/app/device";
import { goBack } from "../../stores/app/history";
import { useArrangement } from "../../stores/topics/arrangement";
import { useTopics } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";

const unreadIn = (topics: readonly TopicView[]) =>
  topics.reduce((sum, topic) => sum + countedIn(topic), 0);

export function ListButton() {
  const t = useText();
  const shown = useView((store) => (store.screen === "topic" ? store.topic : null));
  const muted = useArrangement((store) => store.muted);
  const topics = useTopics((store) => store.topics);
  const others = topics.filter(({ id }) => id !== shown && !muted.includes(id));
  // Conversations are counted. Public topics only show a dot.
  const counted = unreadIn(others.filter(isConversation));
  const unread = counted > 0 ? counted : unreadIn(others);
  if (useIsPhone()) return <BackButton unread={counted} onBack={goBack} />;
  return (
    <IconButton
      className="list-button"
      label={unread === 0 ? t.toggleTopics : t.frame.listWithUnread(unread)}
      onClick={() => {
        useView.getState().setList(true);
      }}
    >
      <PanelLeft size={18} strokeWidth={1.75} />
      {unread === 0 ? null : (
        <span
          className="list-badge"
          data-count={counted === 0 ? undefined : badge(counted)}
          aria-hidden="true"
        />
      )}
    </IconButton>
  );
}

export function BackButton({ unread = 0, onBack }: { unread?: number; onBack: () => void }) {
  const t = useText();
  return (
    <IconButton
      className="back-button"
      label={unread === 0 ? t.back : t.phone.backWithUnread(unread)}
      onClick={onBack}
    >
      <ChevronLeft size={24} strokeWidth={1.75} />
      {unread === 0 ? null : (
        <span className="list-badge" data-count={badge(unread)} aria-hidden="true" />
      )}
    </IconButton>
  );
}
