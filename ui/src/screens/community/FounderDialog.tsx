// Leaves a founder: for another one, for nobody, or for a community of one's own.
import { useState } from "react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { Field } from "../../components/Field";
import { Form } from "../../components/Form";
import { ErrorNotice } from "../../components/Notice";
import { useAsking } from "../../components/useAsking";
import { isolated, nameOf } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { TopicView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { useTopics } from "../../stores/topics/topics";
import { useView } from "../../stores/app/view";

export function FounderDialog({ topic, onClose }: { topic: TopicView; onClose: () => void }) {
  const t = useText();
  const c = t.community.founder;
  const isOwn = useOwn()?.pubkey === topic.founder?.pubkey;
  const [link, setLink] = useState("");
  const [isWrong, setWrong] = useState(false);
  const { error, ask, forget } = useAsking();
  const { setOverlay } = useView.getState();
  const follow = async () => {
    const preview = await ipc.previewLink(link);
    if (preview.id !== topic.id || preview.founder === null) setWrong(true);
    else if (preview.founder.pubkey === topic.founder?.pubkey) onClose();
    else setOverlay({ kind: "join-link", link, preview });
  };
  const followNobody = async () => {
    const changed = await useTopics.getState().setFounder(topic.id, null);
    if ("code" in changed) return changed;
    onClose();
  };
  return (
    <Dialog isNarrow title={c.change} onClose={onClose}>
      <div className="community-stack">
        {topic.founder === undefined ? null : (
          <p className="dialog-text">
            {isOwn ? c.meansOwn : c.means(isolated(nameOf(topic.founder)))}
          </p>
        )}
        <Form className="community-form" onSubmit={() => void ask(follow)}>
          <Field
            required
            label={c.byLink}
            placeholder="kukuri:topic/…"
            value={link}
            isWrong={isWrong}
            help={isWrong ? c.notOne : null}
            onText={(text) => {
              setLink(text);
              setWrong(false);
              forget();
            }}
          />
          <Button type="submit">{c.next}</Button>
        </Form>
        <div>
          <Button onClick={() => void ask(followNobody)}>{c.none}</Button>
          <p className="help community-why">{c.noneMeans}</p>
        </div>
        {isOwn ? null : (
          <div>
            <Button
              onClick={() => {
                setOverlay({ kind: "found", topic: topic.id });
              }}
            >
              {c.own}
            </Button>
            <p className="help community-why">{c.ownMeans}</p>
          </div>
        )}
      </div>
      {error === null ? null : <ErrorNotice error={error} />}
    </Dialog>
  );
}
