// Settings about oneself: name, a few lines about oneself, the key, and whom one does not want to read.
import { useState } from "react";
import { Copy } from "lucide-react";
import { Avatar } from "../../components/Avatar";
import { Button } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { Details } from "../../components/Details";
import { Field } from "../../components/Field";
import { Form } from "../../components/Form";
import { Name, NameKey } from "../../components/Name";
import { ErrorNotice } from "../../components/Notice";
import { useRead } from "../../components/useRead";
import { shortId } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AppError, AuthorView } from "../../ipc/bindings";
import { useApp } from "../../stores/app/app";
import { forgetFilesOf } from "../../stores/files/files";
import { usePhotos } from "../../stores/people/photos";
import { useToasts } from "../../stores/app/toasts";
import { PhotoButtons } from "../files/PhotoButtons";
import { Group, useUnsaved } from "./fields";
import { readAllAgain } from "../../stores/app/news";
import { useEdited } from "../../components/useEdited";

const ABOUT_MAX = 500;
/** From so few characters left on, their number is said. */
const ABOUT_NEAR = 100;

export function You({ own }: { own: AuthorView }) {
  const t = useText();
  const hasPhoto = usePhotos((store) => store.people.has(own.pubkey));
  const {
    value: stored,
    error: unread,
    reload,
  } = useRead(ipc.profile, [own.pubkey], {
    on: ["profile"],
  });
  const name = useEdited((stored?.author ?? own).name ?? "");
  const about = useEdited(stored?.about ?? "");
  useUnsaved(name.isChanged || about.isChanged);
  const [notSaved, setError] = useState<AppError | null>(null);
  /** Characters that still fit, as Rust counts them. */
  const left = ABOUT_MAX - [...about.value.trim()].length;
  const save = async () => {
    if (left < 0) {
      document.getElementById("own-about")?.focus();
      return;
    }
    try {
      if (name.isChanged || about.isChanged) {
        // The node takes a whole profile, so the other part is what it has at this moment.
        const now = await ipc.profile(own.pubkey);
        const text = about.isChanged ? about.value.trim() : (now.about ?? "");
        const profile = await ipc.setProfile(
          name.isChanged ? name.value.trim() : (now.author.name ?? ""),
          text === "" ? null : text,
        );
        useApp.getState().setOwnName(profile.author);
        await reload();
      }
      name.reset();
      about.reset();
      useToasts.getState().show({ kind: "done", text: (text) => text.saved, key: "saved" });
      setError(null);
    } catch (thrown) {
      setError(ipc.errorOf(thrown));
    }
  };
  return (
    <Group title={t.groups.you}>
      <Form className="you" onSubmit={() => void save()}>
        <Avatar pubkey={own.pubkey} size={48} />
        <div className="grow">
          <Field
            id="own-name"
            label={t.yourName}
            value={name.value}
            maxLength={64}
            required
            onText={name.set}
          />
          <label className="setting-label" htmlFor="own-about">
            {t.yourAbout}
          </label>
          <textarea
            id="own-about"
            className="input input-lines"
            rows={4}
            value={about.value}
            // Typing into an empty field would replace a text that is not read yet.
            readOnly={stored === null}
            aria-invalid={left < 0}
            aria-describedby="own-about-help"
            onChange={(event) => {
              about.set(event.target.value);
            }}
            autoComplete="off"
          />
          <p id="own-about-help" className={left < 0 ? "help help-error" : "help"} role="status">
            {left < 0
              ? t.person.aboutTooLong(ABOUT_MAX - left)
              : left < ABOUT_NEAR
                ? t.person.aboutLeft(left)
                : t.yourAboutHelp}
          </p>
          {unread === null ? null : <ErrorNotice error={unread} />}
          {notSaved === null ? null : <ErrorNotice error={notSaved} title={t.notSaved} />}
          <Button look="main" type="submit">
            {t.save}
          </Button>
        </div>
      </Form>
      <div className="setting">
        <h3 className="setting-label">{t.files.photo.title}</h3>
        <p className="help">{t.files.photo.help}</p>
        <PhotoButtons hasPhoto={hasPhoto} />
      </div>
      <Muted />
      <Details>
        <h3 className="setting-label">{t.yourKey}</h3>
        <p className="key-line">
          <code className="selectable">{own.npub}</code>
          <Button
            size="small"
            icon={<Copy size={14} strokeWidth={2} aria-hidden="true" />}
            onClick={() => void copyText(own.npub)}
          >
            {t.copyKey}
          </Button>
        </p>
        <p className="help">{t.yourKeyHelp}</p>
        <p className="help">
          {t.yourShortKey} <code className="selectable">{shortId(own.pubkey)}</code>
        </p>
      </Details>
    </Group>
  );
}

function Muted() {
  const t = useText();
  const { value: authors, error: unread } = useRead(ipc.muted, []);
  const [notUnmuted, setError] = useState<AppError | null>(null);
  const error = notUnmuted ?? unread;
  const unmute = async (author: AuthorView) => {
    try {
      await ipc.unmute(author.pubkey);
      setError(null);
      await readAllAgain();
    } catch (thrown) {
      setError(ipc.errorOf(thrown));
    }
  };
  return (
    <div className="setting">
      <h3 className="setting-label">{t.mutedPeople}</h3>
      <p className="help">{t.mutedHelp}</p>
      {error === null ? null : <ErrorNotice error={error} />}
      {authors?.length === 0 ? <p className="setting-none">{t.mutedNone}</p> : null}
      <ul>
        {authors?.map((author) => (
          <li key={author.pubkey} className="person">
            <Avatar pubkey={author.pubkey} size={24} />
            <Name author={author} />
            <span className="grow">
              <NameKey author={author} />
            </span>
            <Button size="small" look="quiet" onClick={() => void forgetFilesOf(author)}>
              {t.files.forgetTheirs}
            </Button>
            <Button size="small" onClick={() => void unmute(author)}>
              {t.unmute}
            </Button>
          </li>
        ))}
      </ul>
    </div>
  );
}
