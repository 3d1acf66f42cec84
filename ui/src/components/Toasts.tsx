// The short messages over the topic list, or below the header where there is no list. Each ends with its
// cause, or by itself, but not under the mouse or the focus; only errors interrupt a screen reader.
import { useEffect, useLayoutEffect, useRef, useState } from "react";
import { Bell, Trash2, X } from "lucide-react";
import { useLanguage, useText } from "../i18n";
import { detailsOf, reasonOf } from "../i18n/errors";
import { useLink } from "../stores/app/link";
import { useToasts, type Toast } from "../stores/app/toasts";
import { useTopics } from "../stores/topics/topics";
import { useView } from "../stores/app/view";
import { IconButton, LinkButton } from "./Button";
import { copyText } from "./clipboard";
import { StatusIcon } from "./signs/StatusIcon";
import { useRemedyAction } from "./useRemedyAction";

/** What a toast must not cover. Their height depends on the page and on the size of the text. */
const HEADERS =
  ".head, .list-head, .search-head, .viewer-head, .scrim-top .dialog-head, .node-notice";

export function Toasts() {
  const toasts = useToasts((store) => store.toasts);
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (toasts.length === 0) return;
    const reminders = document.querySelector<HTMLElement>(".reminders");
    const reposition = () => {
      const ends = [...document.querySelectorAll(HEADERS)].map(
        (one) => one.getBoundingClientRect().bottom,
      );
      box.current?.style.setProperty("--header-end", `${String(Math.max(0, ...ends))}px`);
      box.current?.style.setProperty("--reminders", `${String(reminders?.offsetHeight ?? 0)}px`);
    };
    reposition();
    const observer = new ResizeObserver(reposition);
    if (reminders !== null) observer.observe(reminders);
    let frame = 0;
    const onChange = () => {
      for (const toast of toasts) if (!toast.lasts()) useToasts.getState().close(toast.id);
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(reposition);
    };
    const stops = [
      useView.subscribe(onChange),
      useTopics.subscribe(onChange),
      useLink.subscribe(onChange),
    ];
    return () => {
      cancelAnimationFrame(frame);
      observer.disconnect();
      for (const stop of stops) stop();
    };
  }, [toasts]);
  return (
    <div ref={box} className="toasts">
      {toasts.map((toast) => (
        <OneToast key={toast.id} toast={toast} />
      ))}
    </div>
  );
}

function OneToast({ toast }: { toast: Toast }) {
  const t = useText();
  const language = useLanguage();
  const close = useToasts((store) => store.close);
  const [isHeld, setHeld] = useState(false);
  const { id, lifeMs } = toast;
  const remedy = useRemedyAction(toast.error);
  const action = toast.action === null ? remedy : { ...toast.action, label: toast.action.label(t) };
  const offer = toast.offer === null ? null : { ...toast.offer, label: toast.offer.label(t) };
  useEffect(() => {
    // A deletion that is counting down is not stopped by looking at it.
    if (lifeMs === null || (isHeld && toast.kind !== "deleting")) return;
    const timer = setTimeout(() => {
      close(id);
    }, lifeMs);
    return () => {
      clearTimeout(timer);
    };
  }, [id, lifeMs, isHeld, close, toast.kind]);
  return (
    <div
      className="toast"
      role={toast.kind === "error" ? "alert" : "status"}
      // After a tap, no mouse event says that the finger has left.
      onPointerEnter={() => {
        setHeld(true);
      }}
      onPointerLeave={() => {
        setHeld(false);
      }}
      onFocus={() => {
        setHeld(true);
      }}
      onBlur={() => {
        setHeld(false);
      }}
    >
      <ToastSign kind={toast.kind} />
      <span className="grow">
        {toast.text(t)}
        {toast.error === null ? null : (
          <bdi className="toast-words">{reasonOf(toast.error, language)}</bdi>
        )}
      </span>
      {toast.error === null ? null : (
        <LinkButton
          onClick={() => {
            if (toast.error !== null) void copyText(detailsOf(toast.error));
          }}
        >
          {t.copyDetails}
        </LinkButton>
      )}
      {[offer, action].map((one, index) =>
        one === null ? null : (
          <LinkButton
            key={index}
            onClick={() => {
              one.run();
              close(id);
            }}
          >
            {one.label}
          </LinkButton>
        ),
      )}
      {toast.kind === "deleting" ? null : (
        <IconButton
          icon={X}
          isSmall
          label={t.close}
          onClick={() => {
            close(id);
          }}
        />
      )}
    </div>
  );
}

function ToastSign({ kind }: { kind: Toast["kind"] }) {
  if (kind === "offer") return <Bell size={16} strokeWidth={1.75} aria-hidden="true" />;
  if (kind === "deleting") return <Trash2 size={16} strokeWidth={1.75} aria-hidden="true" />;
  return <StatusIcon kind={kind === "error" ? "broken" : kind} />;
}
