// The one word under the user's name: whether this device is connected. It opens Connection.
import { Path } from "../../components/signs/Path";
import { isNotLetIn } from "../../domain/groups";
import { useText } from "../../i18n";
import { useMembers } from "../../stores/people/members";
import { useTopics } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";
import { useAsOf } from "../browsers/NodeNotice";

const SIGNS = { connected: "direct", searching: "trying", offline: "none" } as const;

export function NetworkWord() {
  const p = useText().frame;
  const state = useMembers(({ everywhere, offlineSince }) =>
    everywhere.length > 0 ? "connected" : offlineSince === null ? "searching" : "offline",
  );
  const shown = useView((store) => store.topic);
  // A topic that was left, and an invite that waits, have no Connection.
  const topic = useTopics(({ topics }) => {
    const joined = topics.filter((one) => !isNotLetIn(one));
    return (joined.find(({ id }) => id === shown) ?? joined[0])?.id;
  });
  const asOf = useAsOf();
  if (asOf !== null) return <p className="network-word">{asOf}</p>;
  if (topic === undefined) return null;
  return (
    <button
      type="button"
      className="network-word"
      title={p.openConnection}
      onClick={() => {
        useView.getState().openTopic(topic);
        useView.getState().openTab("connection");
      }}
    >
      <Path kind={SIGNS[state]} />
      <span className="ellipsis" aria-live="polite">
        {p.network[state]}
      </span>
    </button>
  );
}
