// A link to a public topic before it is used. Nothing is sent before the button is pressed.
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { ErrorNotice, Notice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import type { LinkPreview } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { showLinked } from "../../stores/topics/topic-links";
import { useTopics } from "../../stores/topics/topics";
import { Founders } from "./Founders";
import { PersonLine } from "./PersonLine";

type JoinLinkProps = { link: string; preview: LinkPreview; onClose: () => void };

export function JoinLinkDialog({ link, preview, onClose }: JoinLinkProps) {
  const t = useText();
  const c = t.community.join;
  const { id, founder, post } = preview;
  const own = useOwn();
  const name = isolated(preview.name);
  const { isBusy, error, ask } = useAsking({ keepsError: true });
  const joined = useTopics(({ topics }) => topics.find((topic) => topic.id === id));
  // The dialog keeps its words while it joins.
  const isJoined = joined !== undefined && !isBusy;
  const go = (isPublic: boolean) =>
    ask(async () => {
      const { joinByLink, setFounder } = useTopics.getState();
      let topic = await joinByLink(link, isPublic);
      if (!("code" in topic) && founder !== null) topic = await setFounder(id, founder.pubkey);
      if ("code" in topic) return topic;
      void showLinked(id, post);
    });
  const isReserved = error?.code === "refused" && joined === undefined;
  return (
    <Dialog
      isNarrow
      title={(isJoined ? c.followTitle : c.title)(name)}
      onClose={onClose}
      footer={
        <>
          {isJoined ? (
            <Button onClick={() => void showLinked(id, post)}>{c.justOpen}</Button>
          ) : (
            <Button onClick={onClose}>{t.cancel}</Button>
          )}
          <Button look="main" aria-busy={isBusy} onClick={() => void go(isReserved)}>
            {isJoined ? c.follow : isReserved ? t.private.add.joinPublic : t.join}
          </Button>
        </>
      }
    >
      <div className="community-stack">
        {founder === null ? null : (
          <>
            <PersonLine topic={id} author={founder} remark={t.community.roles.founder} />
            <p className="dialog-text">{c.onlyWelcomed}</p>
          </>
        )}
        {joined?.founder === undefined || isBusy ? null : (
          <p className="dialog-text">
            {joined.founder.pubkey === own?.pubkey
              ? c.replacesOwn
              : c.replaces(isolated(nameOf(joined.founder)))}
          </p>
        )}
        {isJoined && founder !== null ? <Founders topic={joined} chosen={founder.pubkey} /> : null}
        {isJoined ? null : <p className="dialog-text">{t.publicMeans}</p>}
      </div>
      {isReserved ? (
        <Notice kind="warn" isAlert>
          {t.private.add.maybePrivate(name)}
        </Notice>
      ) : error === null ? null : (
        <ErrorNotice error={error} />
      )}
    </Dialog>
  );
}
