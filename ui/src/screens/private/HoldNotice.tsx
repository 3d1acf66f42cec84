// Why own messages stay on this device until their talk opens.
import { Button } from "../../components/Button";
import { Notice } from "../../components/Notice";
import { useText } from "../../i18n";
import type { TalkView } from "../../ipc/bindings";
import { talkTo } from "../../stores/private/requests";

export function HoldNotice({ talk }: { talk: TalkView }) {
  const p = useText().reading;
  if (talk.hold === undefined) return null;
  const again = (
    <Button size="small" onClick={() => void talkTo(talk.with)}>
      {p.askAgain}
    </Button>
  );
  return (
    <div className="timeline-notice">
      <Notice kind="info" actions={talk.hold === "request_ended" ? again : undefined}>
        {p.holds[talk.hold]}
      </Notice>
    </div>
  );
}
