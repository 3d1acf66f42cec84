// What one can do about a person, at the foot of their card: one button for each.
import { useState } from "react";
import { MessageCircle, Volume2, VolumeX } from "lucide-react";
import { Button, LinkButton } from "../../components/Button";
import { isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import type { PersonView } from "../../ipc/bindings";
import { setMuted } from "../../stores/posts/actions";
import { forgetFilesOf } from "../../stores/files/files";
import { talkTo } from "../../stores/private/requests";

const ICON = { size: 14, strokeWidth: 2, "aria-hidden": true } as const;

export function PersonActions({ person }: { person: PersonView }) {
  const t = useText();
  const { author } = person;
  const [isMuted, setIsMuted] = useState(person.is_muted);
  const mute = async () => {
    if (await setMuted(author, !isMuted)) setIsMuted(!isMuted);
  };
  return (
    <>
      <span className="grow dialog-text">
        <span role="status">{isMuted ? t.person.isMuted : ""}</span>{" "}
        {isMuted ? (
          <LinkButton onClick={() => void forgetFilesOf(author)}>{t.files.forgetTheirs}</LinkButton>
        ) : null}
      </span>
      {person.is_unreachable === true ? null : (
        <Button
          icon={<MessageCircle {...ICON} />}
          aria-label={t.inbox.talkTo(isolated(nameOf(author)))}
          onClick={() => void talkTo(author)}
        >
          {t.inbox.talk}
        </Button>
      )}
      <Button
        icon={isMuted ? <Volume2 {...ICON} /> : <VolumeX {...ICON} />}
        onClick={() => void mute()}
      >
        {isMuted ? t.unmute : t.person.mute}
      </Button>
    </>
  );
}
