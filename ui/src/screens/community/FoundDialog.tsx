// Founds a community in one step, and edits its description later.
import { useState } from "react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Name, NameKey } from "../../components/Name";
import { ErrorNotice } from "../../components/Notice";
import { Tick } from "../../components/Tick";
import { useAsking } from "../../components/useAsking";
import { useRead } from "../../components/useRead";
import { isolated, titleOf } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { TopicView } from "../../ipc/bindings";
import { refreshCommunity, useCommunity } from "../../stores/topics/community";
import { useToasts } from "../../stores/app/toasts";
import { useTopics } from "../../stores/topics/topics";

/** `PAGE_DESCRIPTION_CHARS_MAX` of Rust. */
const ABOUT_CHARS_MAX = 2000;

type DialogProps = { topic: TopicView; onClose: () => void };

export function FoundDialog({ topic, onClose }: DialogProps) {
  const t = useText();
  const c = t.community.found;
  const { id } = topic;
  const earlier = useCommunity(id);
  const [about, setAbout] = useState(earlier?.about ?? "");
  const [leftOut, setLeftOut] = useState<readonly string[]>([]);
  const [postsLink, setPostsLink] = useState(true);
  const { value: candidates, error: notRead } = useRead(ipc.founderCandidates, [id]);
  const { isBusy, error, ask } = useAsking();
  const people = candidates?.people ?? [];
  const chosen = people.map(({ pubkey }) => pubkey).filter((key) => !leftOut.includes(key));
  const found = async () => {
    if (candidates === null) return;
    const founded = await useTopics.getState().foundCommunity(id, {
      people: chosen,
      about: about.trim(),
      // An empty announcement posts the link alone.
      announcement: postsLink ? "" : null,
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
      footer={(leave) => (
        <>
          <Button onClick={leave}>{t.cancel}</Button>
          <Button
            look="main"
            aria-busy={isBusy}
            disabled={candidates === null}
            onClick={() => void ask(found)}
          >
            {c.do}
          </Button>
        </>
      )}
    >
      <div className="community-stack">
        <p className="dialog-text">{c.means}</p>
        <AboutField text={about} onText={setAbout} />
        {people.length === 0 ? null : (
          <div>
            <Tick
              isOn={chosen.length > 0}
              onChange={(isOn) => {
                setLeftOut(isOn ? [] : people.map(({ pubkey }) => pubkey));
              }}
            >
              {(candidates?.is_earlier_circle === true ? c.welcomeEarlier : c.welcome)(
                chosen.length || people.length,
              )}
            </Tick>
            <div className="community-candidates">
              {people.map((person) => (
                <Tick
                  key={person.pubkey}
                  isOn={!leftOut.includes(person.pubkey)}
                  onChange={(isOn) => {
                    const others = leftOut.filter((key) => key !== person.pubkey);
                    setLeftOut(isOn ? others : [...others, person.pubkey]);
                  }}
                >
                  <Name author={person} /> <NameKey author={person} />
                </Tick>
              ))}
            </div>
          </div>
        )}
        <Tick isOn={postsLink} onChange={setPostsLink}>
          {c.postLink}
        </Tick>
      </div>
      {failure === null ? null : <ErrorNotice error={failure} title={c.failed} />}
    </Dialog>
  );
}

export function AboutDialog({ topic, onClose }: DialogProps) {
  const t = useText();
  const before = useCommunity(topic.id)?.about ?? "";
  const [about, setAbout] = useState(before);
  const { isBusy, error, ask } = useAsking();
  const save = async () => {
    await ipc.setAbout(topic.id, about.trim());
    refreshCommunity(topic.id, false);
    onClose();
  };
  return (
    <Dialog
      title={isolated(titleOf(topic))}
      isUnsaved={about !== before}
      onClose={onClose}
      footer={(leave) => (
        <>
          <Button onClick={leave}>{t.cancel}</Button>
          <Button look="main" aria-busy={isBusy} onClick={() => void ask(save)}>
            {t.save}
          </Button>
        </>
      )}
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
      />
    </div>
  );
}
