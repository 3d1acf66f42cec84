// Where the owner key of each own topic is. The page knows paths of files, and never a key.
import { useEffect, useId, useRef, useState, type ReactNode } from "react";
import { FileKey, KeyRound } from "lucide-react";
import { Button } from "../../components/Button";
import { ErrorNotice } from "../../components/Notice";
import { useRead } from "../../components/useRead";
import { isolated } from "../../domain/names";
import { shortDay } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { OwnerKeyView } from "../../ipc/bindings";
import { useTitles } from "../../stores/topics/topics";
import { Loading } from "./Loading";
import { MoveOwnerKey, UseOwnerKey } from "./OwnerKeyForms";

/** `children` stand below it, once it has its height. */
export function OwnerKeys({ children }: { children: ReactNode }) {
  const p = useText().devices.owner;
  const { value, error, reload } = useRead(ipc.ownerKeys, []);
  if (value === null && error === null) return <Loading />;
  const keys = value ?? [];
  return (
    <>
      {keys.length === 0 && error === null ? null : (
        <section className="setting" aria-labelledby="owner-keys-title">
          <h3 id="owner-keys-title" className="setting-label">
            {p.title}
          </h3>
          <p className="help">{p.help}</p>
          {error === null ? null : <ErrorNotice error={error} />}
          <ul>
            {keys.map((view) => (
              <OwnerKey key={view.topic_id} view={view} onChange={() => void reload()} />
            ))}
          </ul>
        </section>
      )}
      {children}
    </>
  );
}

function OwnerKey({ view, onChange }: { view: OwnerKeyView; onChange: () => void }) {
  const p = useText().devices.owner;
  const [isOpen, setOpen] = useState(false);
  const opener = useRef<HTMLButtonElement>(null);
  const item = useRef<HTMLLIElement>(null);
  const nameId = useId();
  useEffect(() => {
    if (isOpen) item.current?.scrollIntoView({ block: "nearest" });
  }, [isOpen]);
  const language = useLanguage();
  const [now] = useState(() => Date.now());
  const away =
    view.moved_at === null ? p.elsewhere : p.inFileSince(shortDay(view.moved_at, now, language));
  const title = useTitles();
  const Icon = view.is_here ? KeyRound : FileKey;
  const Form = view.is_here ? MoveOwnerKey : UseOwnerKey;
  const end = () => {
    setOpen(false);
    onChange();
    requestAnimationFrame(() => opener.current?.focus());
  };
  return (
    <li
      ref={item}
      className="owner-key"
      onKeyDown={(event) => {
        if (!isOpen || event.key !== "Escape" || event.nativeEvent.isComposing) return;
        event.preventDefault();
        event.stopPropagation();
        end();
      }}
    >
      <div className="device">
        <span className="device-cloth">
          <Icon size={16} strokeWidth={1.75} aria-hidden="true" />
        </span>
        <div className="grow">
          <p id={nameId} className="device-name">
            {isolated(title(view.topic))}
          </p>
          <p className="help">{view.is_left ? p.left : view.is_here ? p.here : away}</p>
        </div>
        {isOpen ? null : (
          <Button
            ref={opener}
            size="small"
            aria-describedby={nameId}
            onClick={() => {
              setOpen(true);
            }}
          >
            {view.is_here ? p.move : p.use}
          </Button>
        )}
      </div>
      {isOpen ? <Form topic={view.topic_id} onEnd={end} /> : null}
    </li>
  );
}
