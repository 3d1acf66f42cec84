// The founder names a moderator, or ends that role.
import { useState } from "react";
import { Button } from "../../components/Button";
import { Dialog } from "../../components/Dialog";
import { ErrorNotice } from "../../components/Notice";
import { Tick } from "../../components/Tick";
import { useAsking } from "../../components/useAsking";
import { useRead } from "../../components/useRead";
import { isolated, nameOf } from "../../domain/names";
import { PAGE } from "../../domain/window";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AuthorView, CircleRole } from "../../ipc/bindings";
import { refreshCommunity } from "../../stores/topics/community";
import { makeModerator } from "../../stores/topics/hosting";
import { PersonLine } from "./PersonLine";

/** The members who wrote the newest posts. */
async function recentMembers(topic: string): Promise<AuthorView[]> {
  const query = { topic, limit: PAGE, before: null, author: null, roots: false };
  const posts = (await ipc.readPosts(query)).posts.filter(({ role }) => role === "member");
  return [...new Map(posts.map(({ author }) => [author.pubkey, author])).values()];
}

export function AddModeratorDialog({ topic, onClose }: { topic: string; onClose: () => void }) {
  const c = useText().community.moderator;
  const { value: members, error } = useRead(recentMembers, [topic]);
  const choose = async (person: AuthorView) => {
    if (await makeModerator(topic, person)) onClose();
  };
  return (
    <Dialog isNarrow title={c.add} onClose={onClose}>
      <div className="community-stack">
        <p className="dialog-text">{c.means}</p>
        {members?.length === 0 ? <p className="help">{c.nobody}</p> : null}
        <ul>
          {members?.map((person) => (
            <li key={person.pubkey}>
              <PersonLine topic={topic} author={person}>
                <Button size="small" onClick={() => void choose(person)}>
                  {c.make}
                </Button>
              </PersonLine>
            </li>
          ))}
        </ul>
      </div>
      {error === null ? null : <ErrorNotice error={error} />}
    </Dialog>
  );
}

type DismissProps = { topic: string; person: AuthorView; onClose: () => void };

export function DismissDialog({ topic, person, onClose }: DismissProps) {
  const t = useText();
  const c = t.community.moderator;
  const [keepsLabels, setKeepsLabels] = useState(true);
  const { value: preview, error: notRead } = useRead(ipc.dismissal, [topic, person.pubkey]);
  const { isBusy, error, ask } = useAsking();
  const dismiss = async () => {
    await ipc.dismiss(topic, person.pubkey, keepsLabels);
    refreshCommunity(topic, true);
    onClose();
  };
  const wordOf = (role: CircleRole) => t.community.roles[role === "host" ? "moderator" : role];
  const changes = preview?.changes.filter(({ author }) => author.pubkey !== person.pubkey) ?? [];
  const failure = error ?? notRead;
  return (
    <Dialog
      isNarrow
      title={c.endTitle(isolated(nameOf(person)))}
      onClose={onClose}
      action={
        <Button
          look="danger"
          aria-busy={isBusy}
          disabled={preview === null}
          onClick={() => void ask(dismiss)}
        >
          {c.end}
        </Button>
      }
    >
      <div className="community-stack">
        <p className="dialog-text">{c.endMeans}</p>
        {preview === null ? null : changes.length + preview.posts === 0 ? (
          <p className="help">{c.nothingChanges}</p>
        ) : (
          <>
            <Tick isOn={keepsLabels} onChange={setKeepsLabels}>
              {c.keep}
            </Tick>
            <ul>
              {changes.map(({ author, from, to }) => (
                <li key={author.pubkey}>
                  <PersonLine
                    topic={topic}
                    author={author}
                    remark={keepsLabels ? wordOf(from) : c.change(wordOf(from), wordOf(to))}
                  />
                </li>
              ))}
            </ul>
            {preview.posts === 0 || keepsLabels ? null : (
              <p className="help">{c.posts(preview.posts)}</p>
            )}
          </>
        )}
      </div>
      {failure === null ? null : <ErrorNotice error={failure} title={t.community.failed} />}
    </Dialog>
  );
}
