// The way from a tap to something that plays: fetching the file, asking for its address, and saying why not.
// Nothing of the file reaches the page before the tap.
import { useEffect, useRef, useState, type RefObject, type SyntheticEvent } from "react";
import { isWaiting, sizesOf } from "../../domain/files";
import { useLanguage, useText } from "../../i18n";
import { said } from "../../i18n/errors";
import * as ipc from "../../ipc";
import type { AppError, FileView } from "../../ipc/bindings";
import { fetchFile, openFile, saveFile, stopFile } from "../../stores/files/files";
import { useLink } from "../../stores/app/link";
import { Button } from "../Button";
import { useFile } from "../files/useFile";

/** One thing plays at a time. */
export function pauseOthers(playing: EventTarget | null): void {
  for (const other of document.querySelectorAll<HTMLMediaElement>("audio, video")) {
    if (other !== playing) other.pause();
  }
}

/** Takes the place of `autoplay`, which WebKitGTK may leave paused. A failure is an `error` event too. */
export function start(player: HTMLMediaElement | null): void {
  player?.play().catch(() => undefined);
}

export function usePlayable(topic: string, file: FileView, box: RefObject<Element | null>) {
  const text = useText();
  const language = useLanguage();
  const { availability, phase } = useFile(topic, file, box);
  const [isAsked, setAsked] = useState(false);
  const [address, setAddress] = useState<string | null>(null);
  const [failure, setFailure] = useState<AppError | "codec" | "picture" | null>(null);
  const fail = (why: AppError | "codec" | null) => {
    setAsked(false);
    setFailure(why);
  };
  const isDue = isAsked && phase === "here";
  useEffect(() => {
    if (!isDue) return;
    let isOpen = true;
    const asked = ipc.playUrl(topic, file.id).catch((thrown: unknown) => {
      if (isOpen) fail(ipc.errorOf(thrown));
      return null;
    });
    void asked.then((url) => isOpen && setAddress(url));
    return () => {
      isOpen = false;
      setAddress(null);
      void asked.then((url) => URL.revokeObjectURL(url ?? ""));
    };
  }, [isDue, topic, file.id]);

  // A browser's ticket ends after some hours, and with the node. The player goes on with a new one.
  const [cut, setCut] = useState<HTMLMediaElement | null>(null);
  const renewedAt = useRef<number | null>(null);
  const isLost = useLink((link) => link.isLost);
  // A browser may pause a player at its error, so `paused` does not tell what the user wants.
  const stopped = useRef(new WeakSet<EventTarget>());
  useEffect(() => {
    if (address === null) return;
    const remark = ({ type, target }: Event) => {
      if (!(target instanceof HTMLMediaElement)) return;
      if (type === "play") stopped.current.delete(target);
      else if (target.error === null) stopped.current.add(target);
    };
    const types = ["play", "pause"];
    for (const type of types) document.addEventListener(type, remark, true);
    return () => {
      for (const type of types) document.removeEventListener(type, remark, true);
    };
  }, [address]);
  useEffect(() => {
    if (cut === null || isLost) return;
    let isOpen = true;
    const renew = (url: string) => {
      if (!isOpen) return;
      const { currentTime } = cut;
      renewedAt.current = currentTime;
      Object.assign(cut, { src: url, currentTime });
      if (!stopped.current.has(cut) && cut.isConnected) start(cut);
      setCut(null);
    };
    ipc.playUrl(topic, file.id).then(renew, (thrown: unknown) => {
      if (!isOpen || useLink.getState().isLost) return;
      setCut(null);
      fail(ipc.errorOf(thrown));
    });
    return () => {
      isOpen = false;
    };
  }, [cut, isLost, topic, file.id]);

  const isComing = phase === "fetching" || isWaiting(phase);
  const t = text.files;
  // A browser hands a download to the user's other programs.
  const open = () =>
    ipc.can("open_file") ? openFile(topic, file) : saveFile(topic, file, t.saveAs);
  const codec = ipc.isBrowser() ? text.media.noCodecInBrowser : text.media.noCodec;
  return {
    address,
    /** Whether it will play as soon as it can. */
    isBusy: isAsked && address === null,
    /** Starts it, or takes that back. */
    toggle: () => {
      setFailure(null);
      setAsked(!isAsked);
      if (isAsked && isComing) void stopFile(topic, file.id);
      else if (!isAsked && phase !== "here") {
        void fetchFile(topic, file.id).then((isWanted) => isWanted || setAsked(false));
      }
    },
    onError: ({ currentTarget: player }: SyntheticEvent<HTMLMediaElement>) => {
      const { error, currentTime } = player;
      const isCut = error !== null && error.code === error.MEDIA_ERR_NETWORK;
      if (isCut && ipc.isBrowser() && currentTime !== renewedAt.current) setCut(player);
      // After a lost connection the next tap tries again.
      else fail(isCut || useLink.getState().isLost ? null : "codec");
    },
    /** The sound plays on. */
    onNoPicture: () => setFailure("picture"),
    /** Why it does not play, or not yet. */
    remark:
      failure !== null ? (
        <p className="media-remark" role="alert">
          <span className="grow">
            {failure === "codec"
              ? codec
              : failure === "picture"
                ? text.media.onlySound
                : said(failure.problem.words, language)}
          </span>
          <Button size="small" onClick={() => void open()}>
            {t.open}
          </Button>
        </p>
      ) : phase === "here" || phase === "offered" || (phase === "fetching" && !isAsked) ? null : (
        <p className="media-remark" role="status">
          {phase === "fetching"
            ? t.progress(...sizesOf(availability.have, file.size))
            : t.why[phase]}
        </p>
      ),
  };
}
