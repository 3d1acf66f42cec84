// The panel of a topic or a talk: who it is, its people, and the ways to the machinery behind it.
import { useState } from "react";
import { UserPlus, X } from "lucide-react";
import { Button, IconButton } from "../../components/Button";
import { focusComposer } from "../../components/focus";
import { secretDigits, takesInvites } from "../../domain/groups";
import { langOf } from "../../domain/language";
import { isNotes, isolated, originalTitleOf, titleOf } from "../../domain/names";
import { useLanguage, useText } from "../../i18n";
import type { AuthorView, TopicView } from "../../ipc/bindings";
import { useIsPhone } from "../../stores/app/device";
import { isOrdinaryMember, useRosterOf } from "../../stores/private/roster";
import { useView } from "../../stores/app/view";
import { CommunitySection, Writers } from "../community/CommunitySection";
import { Gallery } from "../files/Gallery";
import { BackButton } from "../shell/ListButton";
import { More } from "../shell/TopicHeader";
import { WhoIsOnline } from "../shell/Whereabouts";
import { Members } from "./Members";
import { NotifyButton } from "./NotifyButton";
import { OnlinePeople } from "./OnlinePeople";
import { PanelLinks } from "./PanelLinks";
import { PanelPicture } from "./PanelPicture";
import { SharedTexts } from "./SharedTexts";
import { SharedTopics } from "./SharedTopics";

const ICON = { size: 14, strokeWidth: 2, "aria-hidden": true } as const;

type TopicPanelProps = { topic: TopicView; own: AuthorView; onClose: () => void };

export function TopicPanel({ topic, own, onClose }: TopicPanelProps) {
  const t = useText();
  const language = useLanguage();
  const title = titleOf(topic);
  const [isGalleryOpen, setGalleryOpen] = useState(false);
  const isPhone = useIsPhone();
  const roster = useRosterOf(topic.id);
  const canInvite = takesInvites(topic) && !isOrdinaryMember(roster);
  if (isGalleryOpen) {
    const back = () => {
      setGalleryOpen(false);
      focusComposer();
    };
    return <Gallery topic={topic.id} own={own.pubkey} onBack={back} />;
  }
  const people = isNotes(topic) ? null : topic.talk !== undefined ? (
    <SharedTopics person={topic.talk.with} />
  ) : topic.visibility === "private" ? (
    <>
      <SharedTexts topic={topic} />
      <Members topic={topic} own={own} />
    </>
  ) : (
    <>
      <CommunitySection topic={topic} own={own} />
      <OnlinePeople own={own} />
    </>
  );
  const links = (
    <PanelLinks
      topic={topic}
      onGallery={() => {
        setGalleryOpen(true);
      }}
    />
  );
  const invite = (
    <Button
      icon={<UserPlus {...ICON} />}
      onClick={() => {
        useView.getState().setOverlay({ kind: "invite", topic: topic.id });
      }}
    >
      {t.frame.invite}
    </Button>
  );
  if (isPhone) {
    return (
      <>
        <header className="head panel-head">
          <BackButton onBack={onClose} />
          <NotifyButton topic={topic} />
          <More topic={topic} />
        </header>
        <div className="panel-scroll">
          <div className="panel-identity">
            <PanelPicture topic={topic} size={56} />
            <div className="grow">
              <h1 className="title">
                <bdi lang={langOf(title, language)}>{title}</bdi>
              </h1>
              <Description topic={topic} />
            </div>
          </div>
          <h2 className="hidden-text">{t.frame.details}</h2>
          {canInvite ? <div className="panel-actions">{invite}</div> : null}
          {people}
          {links}
        </div>
      </>
    );
  }
  return (
    <>
      <IconButton icon={X} className="panel-close" label={t.close} onClick={onClose} />
      <div className="panel-scroll">
        <div className="panel-identity">
          <PanelPicture topic={topic} size={72} />
          <h2 className="title">
            <bdi lang={langOf(title, language)}>{title}</bdi>
          </h2>
          <Description topic={topic} />
        </div>
        <div className="panel-actions">
          {canInvite ? invite : null}
          <NotifyButton topic={topic} />
        </div>
        {people}
      </div>
      {links}
    </>
  );
}

/** What kind of topic it is, and its original name if the user has renamed it. */
function Description({ topic }: { topic: TopicView }) {
  const t = useText();
  const p = t.frame;
  const digits = secretDigits(topic);
  const people = useRosterOf(topic.id)?.members.length ?? 0;
  const original = originalTitleOf(topic);
  if (topic.talk !== undefined) {
    return (
      <p>{original === null ? <WhoIsOnline topic={topic} /> : p.ownName(isolated(original))}</p>
    );
  }
  const isPrivate = topic.visibility === "private";
  return (
    <>
      <p>{isPrivate ? p.privateTopic(people === 0 ? null : people) : p.publicTopic}</p>
      {digits === null ? null : <p>{t.private.sharedSecret.label(digits)}</p>}
      {isPrivate ? null : <Writers topic={topic} />}
      {original === null ? null : <p>{p.originalName(isolated(original))}</p>}
    </>
  );
}
