// The link to a public topic, as a QR code and as text.
import { Button } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { Dialog } from "../../components/Dialog";
import { QrCode } from "../../components/signs/QrCode";
import { linkTo } from "../../domain/link";
import { isolated, titleOf } from "../../domain/names";
import { useText } from "../../i18n";
import type { TopicView } from "../../ipc/bindings";
import { canShare, share } from "../../components/share";

export function ShareDialog({ topic, onClose }: { topic: TopicView; onClose: () => void }) {
  const c = useText().community.link;
  const link = linkTo(topic);
  return (
    <Dialog
      isNarrow
      title={c.title(isolated(titleOf(topic)))}
      onClose={onClose}
      footer={
        <>
          {canShare() ? <Button onClick={() => void share(link)}>{c.share}</Button> : null}
          <Button look="main" data-first-focus onClick={() => void copyText(link)}>
            {c.copy}
          </Button>
        </>
      }
    >
      <div className="community-code">
        <QrCode text={link} />
      </div>
      <div>
        <p className="link-whole selectable">
          <code>{link}</code>
        </p>
        <p className="help">{c.means}</p>
      </div>
    </Dialog>
  );
}
