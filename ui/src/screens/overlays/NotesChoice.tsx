// The row of the pencil's dialog that opens the notes to oneself.
import { NotesPicture } from "../../components/TopicPicture";
import { useText } from "../../i18n";
import { useOwn } from "../../stores/app/app";
import { openNotes } from "../../stores/topics/notes";

export function NotesChoice() {
  const t = useText();
  const own = useOwn();
  if (own === null) return null;
  return (
    <button type="button" className="member" onClick={() => void openNotes(own.pubkey)}>
      <NotesPicture size={32} />
      <span className="member-head">
        <span className="name">{t.messages.notes.title}</span>
      </span>
    </button>
  );
}
