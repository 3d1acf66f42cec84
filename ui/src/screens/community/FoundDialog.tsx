// Founds a community in one step, and edits its description later.
import { useState } from "react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Name } from "../../components/Name";
import { ErrorNotice } from "../../components/Notice";
import { AuthorKey } from "../../components/post/AuthorKey";
import { Tick } from "../../components/Tick";
import { useAsking } from "../../components/useAsking";
import { useRead } from "../../components/useRead";
import { isolated, titleOf } from "../../domain/names";
import { shownTextOf } from "../../domain/post";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AuthorView, TopicView, WaitingView } from "../../ipc/bindings";
import { refreshCommunity, useCommunity } from "../../stores/topics/community";
import { useToasts } from "../../stores/app/toasts";
import { useTopics } from "../../stores/topics/topics";
import { Founders } from "./Founders";
import { useEdited } from "../../components/useEdited";

/** `PAGE_DESCRIPTION_CHARS_MAX` of Rust. */
const ABOUT_CHARS_MAX = 2000;

type DialogProps = { topic: TopicView; onClose: () => void };

export function FoundDialog({ topic, onClose }: DialogProps) {
  const t = useText();
  const c = t.community.found;
  const { id } = topic;
  const earlier = useCommunity(id);
  const [about, setAbout] = useState(earlier?.about ?? "");
  // The people whose tick the user has changed.
  const [turned, setTurned] = useState<readonly string[]>([]);
  const [keepsEarlier, setKeepsEarlier] = useState(true);
  const [postsLink, setPostsLink] = useState(true);
  const { value: candidates, error: notRead } = useRead(ipc.founderCandidates, [id]);
  const { isBusy, error, ask } = useAsking();
  const isSuccessor = candidates?.is_earlier_circle === true;
  const inherits = isSuccessor && keepsEarlier;
  const writers = candidates?.writers ?? [];
  const people = inherits ? candidates.people : writers.map(({ author }) => author);
  // Moderators have looked at an earlier circle. Whoever has only written needs the founder's tick.
  const isChosen = (key: string) => turned.includes(key) !== inherits;
  const chosen = people.map(({ pubkey }) => pubkey).filter(isChosen);
  const found = async () => {
    if (candidates === null) return;
    const founded = await useTopics.getState().foundCommunity(id, {
      people: chosen,
      about: about.trim(),
      // An empty announcement posts the link alone.
      announcement: postsLink ? "" : null,
      inherits,
    });
    if ("code" in founded) return founded;
    refreshCommunity(id, true);
    useToasts.getState().show({ kind: "done", text: (t) => t.community.found.done });
    onClose();
  };
  const failure = error ?? notRead;
  return (
    <Dialog
      title={c.title(isolated(titleOf(topic)))}
      isUnsaved={about !== (earlier?.about ?? "")}
      onClose={onClose}
      action={
        <Button
          look="main"
          aria-busy={isBusy}
          disabled={candidates === null}
          onClick={() => void ask(found)}
        >
          {c.do}
        </Button>
      }
    >
      <div className="community-stack">
        <p className="dialog-text">{c.means}</p>
        <AboutField text={about} onText={setAbout} />
        <Founders topic={topic} chosen={null} />
        {isSuccessor ? (
          <Tick isOn={keepsEarlier} onChange={setKeepsEarlier}>
            {c.inherit}
          </Tick>
        ) : null}
        {people.length === 0 ? null : (
          <div>
            {inherits ? null : <p className="setting-label">{c.choose}</p>}
            <div className="community-candidates">
              {people.map((person, index) => (
                <Tick
                  key={person.pubkey}
                  isOn={isChosen(person.pubkey)}
                  onChange={(isOn) => {
                    const others = turned.filter((key) => key !== person.pubkey);
                    setTurned(isOn === inherits ? others : [...others, person.pubkey]);
                  }}
                >
                  <Candidate topic={id} person={person} writer={writers[index]} />
                </Tick>
              ))}
            </div>
            {inherits ? null : <p className="help community-why">{c.othersWait}</p>}
          </div>
        )}
        {candidates?.has_others === false ? null : (
          <Tick isOn={postsLink} onChange={setPostsLink}>
            {c.postLink}
          </Tick>
        )}
      </div>
      {failure === null ? null : <ErrorNotice error={failure} title={c.failed} />}
    </Dialog>
  );
}

type CandidateProps = { topic: string; person: AuthorView; writer: WaitingView | undefined };

function Candidate({ topic, person, writer }: CandidateProps) {
  const c = useText().community.found;
  return (
    <span className="community-candidate">
      <span className="member-head">
        <Name author={person} />
        {person.name === null ? null : <AuthorKey author={person} topic={topic} />}
        {writer === undefined ? null : (
          <span className="member-remark">{c.posts(writer.posts)}</span>
        )}
      </span>
      {writer === undefined ? null : (
        <bdi className="member-remark ellipsis">{shownTextOf(writer.last_post)}</bdi>
      )}
    </span>
  );
}

export function AboutDialog({ topic, onClose }: DialogProps) {
  const t = useText();
  const { value: about, set: setAbout, isChanged } = useEdited(useCommunity(topic.id)?.about ?? "");
  const { isBusy, error, ask } = useAsking();
  const save = async () => {
    if (isChanged) await ipc.setAbout(topic.id, about.trim());
    refreshCommunity(topic.id, false);
    onClose();
  };
  return (
    <Dialog
      title={isolated(titleOf(topic))}
      isUnsaved={isChanged}
      onClose={onClose}
      action={
        <Button look="main" aria-busy={isBusy} onClick={() => void ask(save)}>
          {t.save}
        </Button>
      }
    >
      <AboutField text={about} onText={setAbout} />
      {error === null ? null : <ErrorNotice error={error} title={t.community.failed} />}
    </Dialog>
  );
}

function AboutField({ text, onText }: { text: string; onText: (text: string) => void }) {
  const c = useText().community.found;
  return (
    <div>
      <label className="setting-label" htmlFor="community-about">
        {c.about}
      </label>
      <textarea
        id="community-about"
        className="input"
        data-first-focus
        dir="auto"
        rows={4}
        maxLength={ABOUT_CHARS_MAX}
        placeholder={c.aboutExample}
        value={text}
        onChange={(event) => {
          onText(event.target.value);
        }}
        autoComplete="off"
      />
    </div>
  );
}
