// Says that posts of the user are dated in the future and reach nobody, and offers to send them again.
import { useState } from "react";
import { Button } from "../../components/Button";
import { Notice } from "../../components/Notice";
import { useText } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { resend } from "../../stores/posts/actions";

export function DatedAhead({ topic }: { topic: TopicView }) {
  const r = useText().reading;
  const [isSending, setSending] = useState(false);
  if (topic.dated_ahead === undefined) return null;
  const send = async () => {
    if (isSending) return;
    setSending(true);
    await resend(topic.id);
    setSending(false);
  };
  return (
    <div className="timeline-notice">
      <Notice kind="warn">
        {r.datedAhead(topic.dated_ahead)}
        <div className="notice-actions">
          <Button size="small" aria-busy={isSending} onClick={() => void send()}>
            {r.resend}
          </Button>
        </div>
      </Notice>
    </div>
  );
}
