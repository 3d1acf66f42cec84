// Asks whether a request to talk may go through a public topic after a theft.
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { ErrorNotice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import type { AuthorView } from "../../ipc/bindings";
import { talkThroughPublic } from "../../stores/private/requests";

type ThroughPublicProps = { person: AuthorView; text: string; onClose: () => void };

export function ThroughPublicDialog({ person, text, onClose }: ThroughPublicProps) {
  const t = useText();
  const p = t.moves.throughPublic;
  const { isBusy, error, ask } = useAsking();
  return (
    <Dialog
      isNarrow
      title={p.title}
      onClose={onClose}
      startsOnCancel
      action={
        <Button
          look="danger"
          aria-busy={isBusy}
          onClick={({ detail }) => {
            // The second half of a double click is no answer.
            if (detail <= 1) void ask(() => talkThroughPublic(person, text));
          }}
        >
          {p.send}
        </Button>
      }
    >
      <p className="dialog-text">{p.risk(isolated(nameOf(person)))}</p>
      {error === null ? null : <ErrorNotice error={error} />}
    </Dialog>
  );
}
