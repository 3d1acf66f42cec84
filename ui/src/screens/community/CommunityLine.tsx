// Above the composer of a community: where the user stands, and how many newcomers wait.
import { isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import { useCommunity } from "../../stores/topics/community";
import { useView } from "../../stores/app/view";

export function CommunityLine({ topic }: { topic: string }) {
  const c = useText().community;
  const community = useCommunity(topic);
  if (community === undefined) return null;
  const { role, hidden_by, newcomers } = community;
  const standing =
    hidden_by !== null
      ? c.youAreHidden(isolated(nameOf(hidden_by)))
      : role === "newcomer"
        ? c.youWait
        : null;
  if (standing === null && newcomers === 0) return null;
  return (
    <div className="community-line">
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
