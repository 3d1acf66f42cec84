// In the panel of a private topic: its description, who set that and the title, and an admin's way to change both.
import { LinkButton } from "../../components/Button";
import { PostText } from "../../components/post/PostText";
import { takesInvites } from "../../domain/groups";
import { isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { useView } from "../../stores/app/view";
import { useNicknames } from "../../stores/people/contacts";
import { useRosterOf } from "../../stores/private/roster";

const NO_NAMES: readonly string[] = [];

export function SharedTexts({ topic }: { topic: TopicView }) {
  const p = useText().frame.shared;
  const { id, shared_title: title, description } = topic;
  const canEdit = useRosterOf(id)?.access === "admin" && takesInvites(topic);
  useNicknames();
  if (title === undefined && description === undefined && !canEdit) return null;
  return (
    <section className="members-group community-about">
      {description === undefined ? null : (
        <>
          <PostText text={description.text} names={NO_NAMES} own={null} />
          <p className="help">{p.descriptionBy(isolated(nameOf(description.by)))}</p>
        </>
      )}
      {title === undefined ? null : <p className="help">{p.titleBy(isolated(nameOf(title.by)))}</p>}
      {canEdit ? (
        <LinkButton
          onClick={() => {
            useView.getState().setOverlay({ kind: "title", topic: id });
          }}
        >
          {p.edit}
        </LinkButton>
      ) : null}
    </section>
  );
}
