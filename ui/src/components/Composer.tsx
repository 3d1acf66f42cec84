// Where posts and replies are written. Keeps the draft, grows with it, and never posts while a
// word is being composed. Messages that wait or were refused stand above it.
import {
  useEffect,
  useId,
  useRef,
  useState,
  type ClipboardEvent,
  type KeyboardEvent,
  type ReactNode,
  type Ref,
} from "react";
import { ArrowUp, Camera, Lock, Mic, Paperclip, Reply, Smile, X } from "lucide-react";
import { directionOf } from "../domain/direction";
import { meant, wantedAt } from "../domain/mention";
import { isolated, nameOf } from "../domain/names";
import { oneLineOf } from "../domain/post";
import { useText } from "../i18n";
import {
  activeComposer,
  attachChosen,
  attachFromCamera,
  attachmentsOf,
  attachPasted,
  chooseTile,
  needsConsent,
  NO_ATTACHMENTS,
  registerComposer,
  prepareDraft,
  useAttachments,
} from "../stores/files/attachments";
import { isTouch, useIsPhone, useIsTouch } from "../stores/app/device";
import { draftKey, useDrafts, type Destination } from "../stores/writing/drafts";
import { useLink } from "../stores/app/link";
import {
  editMessages,
  destinationShowing,
  useOutbox,
  type Message,
} from "../stores/writing/outbox";
import { reportTyping } from "../stores/people/presence";
import { openInvite } from "../stores/private/secrets";
import { sendAgain, sendDraft } from "../stores/writing/sending";
import { useView } from "../stores/app/view";
import { IconButton } from "./Button";
import { EmojiPicker, Recorder, Tiles, VoiceDraft } from "./deferred";
import { isComposing, shortcutKey } from "./focus";
import { typeInto } from "./insert";
import { MentionList } from "./MentionList";
import { Outbox } from "./Outbox";
import { PlainText } from "./PlainText";
import { RefusedPosts } from "./RefusedPosts";
import { SecretNotice } from "./SecretNotice";
import { TimerLine } from "./TimerLine";
import { TitleNotice } from "./TitleNotice";
import { useEnterPosts } from "./useEnterPosts";
import { useHasFocus } from "./useHasFocus";

type ComposerProps = {
  destination: Destination;
  /** The post that it replies to, unless the user chose another one in the timeline. */
  replyTo: string | null;
  placeholder: string;
  remark: string;
  /** Who can read, in few words. On a phone the empty field says this instead of the note. */
  readers?: string;
  /** Only members of the topic read it. */
  isPrivate?: boolean;
  verb: string;
  names: readonly string[];
  /** The key of each name, for its cloth. */
  keys: ReadonlyMap<string, string>;
  /** What is said beside the name of somebody who is away. */
  away?: ReadonlyMap<string, string>;
  fieldRef: Ref<HTMLTextAreaElement>;
  /** The draft has become a message. */
  onPosted?: () => void;
  onUp?: () => void;
  onEscape?: () => void;
  /** A key that scrolls what stands above. */
  onScroll?: (key: string) => void;
  /** What stands directly above the field. */
  children?: ReactNode;
};

const SCROLLS = ["PageUp", "PageDown"];
/** These move the cursor, where there is a text. */
const SCROLLS_EMPTY = ["Home", "End"];

export function Composer(props: ComposerProps) {
  const { destination, replyTo, names } = props;
  const t = useText();
  const key = draftKey(destination);
  const text = useDrafts((store) => store.texts[key] ?? "");
  const isReply = useDrafts((store) => key in store.answers);
  const target = useDrafts((store) => store.targets[key]);
  const composers = useAttachments((store) => store.composers);
  const messages = useOutbox((store) => store.messages).filter(
    (message) => draftKey(destinationShowing(message, composers)) === key,
  );
  const waiting = messages.filter(({ error }) => error === undefined);
  const refused = messages.filter(({ error }) => error !== undefined);
  const refusal = refused.at(-1)?.error;
  const isLost = useLink((store) => store.isLost);
  const hasCamera = useIsTouch();
  const files = useAttachments((store) => store.files[key] ?? NO_ATTACHMENTS);
  const takesDrop = useAttachments((store) => store.isDragging && activeComposer() === key);
  const question = useDrafts((store) => store.questions[key]);
  const enterPosts = useEnterPosts();
  const isPhone = useIsPhone();
  const { write, setTarget, checkPasted, answer } = useDrafts.getState();
  const [isEmptyTold, setEmptyTold] = useState(false);
  const [isPicking, setPicking] = useState(false);
  /** The draft in which a voice message is being recorded. */
  const [recordsIn, setRecordsIn] = useState<string | null>(null);
  if (recordsIn !== null && recordsIn !== key) setRecordsIn(null);
  // A page that came by plain HTTP has no microphone.
  const canRecord = props.isPrivate === true && "mediaDevices" in navigator;
  const voice =
    text === "" && files.length === 1 && files[0]?.extra?.playback?.waveform ? files[0] : null;
  const frame = useRef<HTMLDivElement>(null);
  /** The clipboard's text, between a paste and the change that it causes. */
  const pasted = useRef<string | null>(null);
  const [cursor, setCursor] = useState(0);
  const [chosen, setChosen] = useState(0);
  /** The `@` whose offers were closed. */
  const [refusedAt, setRefusedAt] = useState<number | null>(null);
  const field = useRef<HTMLTextAreaElement | null>(null);
  const hasFocus = useHasFocus();
  useEffect(() => {
    if (hasFocus) void useDrafts.getState().look(key);
  }, [key, hasFocus]);
  useEffect(() => {
    // Uploads go on after a reload, and when the node is back.
    if (!isLost) void prepareDraft(key);
  }, [key, isLost]);
  useEffect(() => {
    // It may come after everything else, in a topic that was made just now.
    const isFree = document.activeElement === document.body;
    if (isFree && !isTouch() && useView.getState().overlay === null)
      field.current?.focus({ preventScroll: true });
  }, []);
  useEffect(() => {
    // Typing goes on behind a kept draft. WebKit would put the cursor before it.
    const end = field.current?.value.length ?? 0;
    if (end > 0) field.current?.setSelectionRange(end, end);
  }, [key]);
  useEffect(() => {
    registerComposer(key, true);
    return () => {
      registerComposer(key, false);
    };
  }, [key]);
  const listId = useId();

  const wanted = wantedAt(text, cursor);
  const found = wanted === null || wanted.from === refusedAt ? [] : meant(wanted.letters, names);
  // A name that is typed to its end needs no offer.
  const offers = found.length === 1 && found[0] === wanted?.letters ? [] : found;
  const isOffering = offers.length > 0;
  const at = Math.min(chosen, offers.length - 1);

  /** Only a tap on the field raises the keyboard of a touch screen. */
  const refocus = () => {
    if (!isTouch()) field.current?.focus();
  };
  /** A voice message hides the field until the next frame. */
  const refocusSoon = () => requestAnimationFrame(refocus);
  const submit = () => {
    refocus();
    const undecided = attachmentsOf(key).find(needsConsent);
    if (undecided !== undefined) chooseTile(key, undecided.id);
    else if (!sendDraft(destination, replyTo)) setEmptyTold(true);
    else {
      reportTyping(destination.topic, "");
      props.onPosted?.();
    }
  };
  const edit = (chosen: readonly Message[]) => {
    editMessages(chosen, destination);
    field.current?.focus();
  };
  const retry = () => {
    refocus();
    sendAgain(refused);
  };
  const onPaste = (event: ClipboardEvent<HTMLTextAreaElement>) => {
    const { clipboardData: data, currentTarget: area } = event;
    const namesFiles = data.types.includes("text/uri-list") || data.types.includes("Files");
    // Office programs add a picture of the text that was copied. The HTML of a copied picture has only tags.
    const html = data.types.includes("text/html") ? data.getData("text/html") : "";
    const htmlText = html.replace(/<[^<>]*>|&nbsp;/g, " ").trim();
    // If there is a picture, WebKitGTK shows the page only the HTML, but it still inserts the plain text.
    const words = data.getData("text") || (namesFiles ? "" : htmlText);
    const isRichText = words.trim() !== "" && htmlText !== "";
    if (words !== "" && (!namesFiles || isRichText)) {
      pasted.current = words;
      return;
    }
    event.preventDefault();
    void attachPasted(key, [...data.files]).then((hadFiles) => {
      if (hadFiles || words === "" || !area.isConnected) return;
      pasted.current = words;
      typeInto(area, words);
    });
  };
  const take = (name: string) => {
    if (field.current === null || wanted === null) return;
    typeInto(field.current, `@${name} `, wanted.from, wanted.to);
  };
  const endPicking = (sign: string | null) => {
    setPicking(false);
    if (sign !== null && field.current !== null) typeInto(field.current, sign);
    else refocus();
  };
  /** What a key does with the offers; false if nothing. */
  const choose = ({ key: pressed, shiftKey }: KeyboardEvent): boolean => {
    const name = offers[at];
    if (name === undefined || wanted === null) return false;
    if (pressed === "ArrowDown") setChosen((at + 1) % offers.length);
    else if (pressed === "ArrowUp") setChosen((at - 1 + offers.length) % offers.length);
    else if ((pressed === "Enter" || pressed === "Tab") && !shiftKey) take(name);
    else if (pressed === "Escape") setRefusedAt(wanted.from);
    else return false;
    return true;
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (isComposing(event.nativeEvent)) return;
    const { ctrlKey, metaKey, shiftKey } = event;
    const pressed = shortcutKey(event);
    const isControl = ctrlKey || metaKey;
    if (!isControl && choose(event)) {
      event.preventDefault();
      event.stopPropagation();
    } else if (isControl && pressed.toLowerCase() === "e") {
      event.preventDefault();
      setPicking(true);
    } else if (pressed === "Enter" && (isControl || (enterPosts && !shiftKey))) {
      event.preventDefault();
      submit();
    } else if (pressed === "ArrowUp" && text === "" && !event.altKey) {
      event.preventDefault();
      props.onUp?.();
    } else if (event.altKey && SCROLLS_EMPTY.includes(pressed)) {
      // Goes to another view.
    } else if (SCROLLS.includes(pressed) || (text === "" && SCROLLS_EMPTY.includes(pressed))) {
      event.preventDefault();
      props.onScroll?.(pressed);
    } else if (pressed === "Escape" && isReply) {
      event.preventDefault();
      setTarget(destination, null);
    } else if (pressed === "Escape") {
      props.onEscape?.();
    }
  };
  const placeholder =
    target !== undefined
      ? t.replyToName(isolated(nameOf(target.author)))
      : isReply
        ? t.reply
        : props.placeholder;
  const readers = isPhone && !isReply ? props.readers : undefined;
  const warning =
    isEmptyTold && files.length === 0
      ? t.emptyPost
      : wanted?.letters === "" && names.length === 0
        ? t.nobodyToMention
        : null;
  const lock =
    props.isPrivate === true ? <Lock size={12} strokeWidth={2} aria-hidden="true" /> : null;
  return (
    <div className="composer-area">
      {refusal === undefined ? null : (
        <RefusedPosts
          messages={refused}
          error={refusal}
          composer={{ retry, edit: () => edit(refused) }}
        />
      )}
      {props.children}
      {waiting.length === 0 ? null : <Outbox messages={waiting} onEdit={(one) => edit([one])} />}
      {question === undefined ? null : (
        <SecretNotice
          secret={question.secret}
          onOpen={() => {
            answer(destination, null);
            write(destination, text.replace(question.text, ""));
            void openInvite(question.text);
          }}
          {...(question.heldAt === "paste"
            ? {
                onPaste: () => {
                  answer(destination, question.text);
                  if (field.current !== null) typeInto(field.current, question.text);
                },
              }
            : {
                onSend: () => {
                  answer(destination, text);
                  submit();
                },
              })}
          onClose={() => {
            answer(destination, null);
            refocus();
          }}
        />
      )}
      <TitleNotice id={destination.topic} onDismissed={refocus} />
      <TimerLine id={destination.topic} onDismissed={refocus} />
      <div
        ref={frame}
        className="composer composer-grid"
        onFocus={() => {
          if (activeComposer() !== key) registerComposer(key, true);
        }}
      >
        {takesDrop ? <p className="composer-drop">{t.files.dropHere}</p> : null}
        {!isReply ? null : (
          <div className="reply-bar">
            <Reply size={16} strokeWidth={1.75} aria-hidden="true" />
            <p className="reply-quote grow">
              <span className="reply-author">
                <span className="name ellipsis">{placeholder}</span>
              </span>
              <bdi className="ellipsis">
                {target === undefined ? null : (
                  <PlainText text={oneLineOf(target, t.files.counted)} />
                )}
              </bdi>
            </p>
            <IconButton
              icon={X}
              isSmall
              label={t.conversation.cancelReply}
              onClick={() => {
                setTarget(destination, null);
                refocus();
              }}
            />
          </div>
        )}
        {files.length > 0 && voice === null ? (
          <Tiles
            draft={key}
            files={files}
            rank={destination.root === null ? 3.5 : 6.5}
            onDone={refocus}
          />
        ) : null}
        {isOffering ? (
          <MentionList
            id={listId}
            names={offers}
            keys={props.keys}
            away={props.away}
            chosen={at}
            onTake={take}
          />
        ) : null}
        {recordsIn === key ? (
          <Recorder
            draft={key}
            onEnd={() => {
              setRecordsIn(null);
              refocusSoon();
            }}
            onSend={submit}
          />
        ) : voice !== null ? (
          <VoiceDraft key={voice.id} file={voice} onEnd={refocusSoon} onSend={submit} />
        ) : null}
        {/* The text once more, unseen: as high as it is, so is the field. */}
        <div className="composer-text" data-text={`${text}\u200b`}>
          {readers !== undefined && text === "" ? lock : null}
          <textarea
            ref={(element) => {
              field.current = element;
              if (typeof props.fieldRef === "function") props.fieldRef(element);
              else if (props.fieldRef !== null) props.fieldRef.current = element;
            }}
            data-composer
            data-arrows={destination.root === null ? 4 : 7}
            rows={1}
            value={text}
            placeholder={files.length > 0 ? t.outbox.caption : (readers ?? placeholder)}
            aria-label={placeholder}
            aria-autocomplete="list"
            {...(isOffering
              ? { "aria-controls": listId, "aria-activedescendant": `${listId}-${String(at)}` }
              : {})}
            dir={directionOf(text, names)}
            onChange={(event) => {
              setEmptyTold(false);
              setChosen(0);
              setCursor(event.target.selectionStart);
              write(destination, event.target.value);
              reportTyping(destination.topic, event.target.value);
              if (pasted.current !== null) void checkPasted(destination, pasted.current);
              pasted.current = null;
            }}
            onSelect={(event) => {
              setCursor(event.currentTarget.selectionStart);
            }}
            onKeyDown={onKeyDown}
            onPaste={onPaste}
            autoComplete="off"
          />
        </div>
        <div className="composer-tools" data-arrows={destination.root === null ? 5 : 8}>
          <IconButton
            icon={Paperclip}
            className="composer-clip"
            label={t.files.attach}
            onClick={() => void attachChosen(key, t.files.attach)}
          />
          {hasCamera && text === "" ? (
            <IconButton
              icon={Camera}
              className="composer-camera"
              label={t.outbox.camera}
              onClick={() => void attachFromCamera(key)}
            />
          ) : null}
          {canRecord && text === "" && files.length === 0 ? (
            <IconButton
              icon={Mic}
              className="composer-mic"
              label={t.media.record}
              onClick={() => setRecordsIn(key)}
            />
          ) : null}
          <IconButton
            icon={Smile}
            className="composer-emoji"
            label={t.emoji}
            aria-haspopup="dialog"
            aria-expanded={isPicking}
            onClick={() => {
              setPicking(true);
            }}
          />
          <IconButton
            label={props.verb}
            className={
              text.trim() === "" && files.length === 0
                ? "composer-send"
                : "composer-send composer-ready"
            }
            aria-busy={waiting.length > 0}
            onClick={submit}
          >
            <ArrowUp size={18} strokeWidth={2} />
          </IconButton>
        </div>
      </div>
      {isPicking && frame.current !== null ? (
        <EmojiPicker anchor={frame.current} align="end" label={t.emoji} onEnd={endPicking} />
      ) : null}
      <div className="composer-foot">
        <span className="composer-remark ellipsis grow" role="status">
          {isPhone && props.readers !== undefined ? (
            warning
          ) : (
            <>
              {lock}
              {warning ?? props.remark}
            </>
          )}
        </span>
        {enterPosts ? null : <kbd>Ctrl Enter</kbd>}
      </div>
    </div>
  );
}
