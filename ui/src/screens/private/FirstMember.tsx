// The one reminder of a backup: the owner of a topic sees it once somebody has joined, until it is
// followed or hidden.
import { useState } from "react";
import { X } from "lucide-react";
import { Button, IconButton } from "../../components/Button";
import { focusComposer } from "../../components/focus";
import { Notice } from "../../components/Notice";
import { useText } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { useRosterOf } from "../../stores/roster";
import { keep, kept } from "../../stores/storage";
import { useView } from "../../stores/view";
import { called } from "./usePersons";

const isBoolean = (value: unknown) => typeof value === "boolean";

export function FirstMember({ topic, own }: { topic: TopicView; own: string }) {
  const t = useText();
  const key = `reminded.${topic.id}`;
  const [isOver, setOver] = useState(() => kept(key, isBoolean, false));
  const members = useRosterOf(topic.id)?.members ?? [];
  const isOwner = members.some(({ role, author }) => role === "owner" && author.pubkey === own);
  const first = members.find(({ author }) => author.pubkey !== own);
  if (isOver || !isOwner || first === undefined || topic.talk !== undefined) return null;
  const end = () => {
    keep(key, true);
    setOver(true);
  };
  const actions = (
    <div className="device-buttons">
      <Button
        size="small"
        onClick={() => {
          end();
          useView.getState().openSettings("devices");
        }}
      >
        {t.groups.devices}
      </Button>
      <IconButton
        label={t.devices.hideAdvice}
        onClick={() => {
          end();
          focusComposer();
        }}
      >
        <X size={16} strokeWidth={1.75} />
      </IconButton>
    </div>
  );
  return (
    <div className="timeline-notice">
      <Notice kind="info" actions={actions}>
        {t.devices.firstMember(called(first.author, t))}
      </Notice>
    </div>
  );
}
