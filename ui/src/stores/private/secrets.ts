// Invites and other secrets that reach the window by link, drop or paste. Only Rust recognises them.
// An invite is shown before it is used; nothing is sent.
import { create } from "zustand";
import { isTopicLink } from "../../domain/link";
import type { Text } from "../../i18n/en";
import * as ipc from "../../ipc";
import type { AppError, FoundSecret } from "../../ipc/bindings";
import { activeComposer, attachDropped } from "../files/attachments";
import { useToasts } from "../app/toasts";
import { openTopicLink } from "../topics/topic-links";
import { useTopics } from "../topics/topics";
import { useView, whenNoDialogIsOpen, type Adding } from "../app/view";

/** Rust fires this event at the page when a file is dropped on the window. */
export const DROPPED = "kukuri:dropped";

/** An invite that came before the profile was open. */
export const useEarlyInvite = create<{ ticket: string | null }>(() => ({ ticket: null }));

function fail(text: (t: Text) => string, error: AppError | null = null): void {
  useToasts.getState().show({ kind: "error", key: "secret", text, error });
}

/** Shows the invite in a text, or a link to a topic: now, or as soon as the profile is open. */
export async function openInvite(
  ticket: string,
  damaged: (t: Text) => string = (t) => t.private.add.textError,
): Promise<void> {
  if (!useTopics.getState().isLoaded) {
    useEarlyInvite.setState({ ticket });
    return;
  }
  if (isTopicLink(ticket)) return openTopicLink(ticket);
  try {
    const claims = await ipc.readInvite(ticket);
    const { overlay, setOverlay } = useView.getState();
    const show = () => {
      setOverlay({ kind: "check-invite", ticket, claims });
    };
    if (overlay?.kind === "palette") show();
    else whenNoDialogIsOpen(show);
  } catch (thrown) {
    const error = ipc.errorOf(thrown);
    fail(error.code === "ticket" ? damaged : (t) => t.private.add.notOpened, error);
  }
}

/** Opens an invite. For another kind of secret, says where the window takes it. */
export async function receiveSecret(secret: FoundSecret, text: string): Promise<void> {
  if (secret === "ticket") await openInvite(text);
  else fail((t) => t.private.secret.is[secret]);
}

/** Shows the invite that came early or by a link. Without one, opens the pencil's dialog as `wanted`. */
export async function showWaitingInvite(wanted: Adding | null = null): Promise<void> {
  const { ticket } = useEarlyInvite.getState();
  useEarlyInvite.setState({ ticket: null });
  if (ticket !== null) await openInvite(ticket);
  try {
    const link = await ipc.takeLink();
    if (link !== null) await openInvite(link, (t) => t.private.add.linkError);
  } catch (thrown) {
    fail((t) => t.private.add.notOpened, ipc.errorOf(thrown));
  }
  const { overlay, setOverlay } = useView.getState();
  if (wanted !== null && overlay === null) setOverlay({ kind: "join", as: wanted });
}

async function takeDropped(): Promise<void> {
  try {
    const dropped = await ipc.takeDropped();
    const { overlay, setOverlay } = useView.getState();
    if (dropped?.secret == null) {
      const draft = overlay === null ? activeComposer() : undefined;
      if (draft !== undefined) await attachDropped(draft);
      else if (dropped !== null) fail((t) => t.private.add.fileError);
      return;
    }
    // The join dialog asks for this very file.
    if (dropped.secret === "ticket" && (overlay?.kind === "join" || overlay?.kind === "pencil"))
      setOverlay(null);
    await receiveSecret(dropped.secret, dropped.ticket ?? "");
  } catch (thrown) {
    fail((t) => t.private.add.notOpened, ipc.errorOf(thrown));
  }
}

window.addEventListener(DROPPED, () => void takeDropped());
