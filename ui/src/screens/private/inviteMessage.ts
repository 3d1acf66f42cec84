// The message that hands an invite over in another app: who invites to what, what to do, and the invite.
import { useRead } from "../../components/useRead";
import { inviteLink } from "../../domain/invite-link";
import { cleanName, isolated, nameToCopy } from "../../domain/names";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { TopicView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { useLink } from "../../stores/app/link";

/** The marks that only lay a text out on screen. Some apps draw them as boxes. */
const LAYOUT_MARKS = /[\u200b\u2068\u2069]/g;

const readAppUrl = async () => (ipc.isBrowser() ? null : (await ipc.browsers()).app_url);

export function useInviteMessage(topic: TopicView, invite: string): string {
  const p = useText().private.invite.message;
  const name = useOwn()?.name ?? null;
  const ofSession = useLink((link) => link.appUrl);
  // After a failure the message has the bare invite, which works too.
  const appUrl = useRead(readAppUrl, []).value ?? ofSession;
  // The message names the topic as the check of the invite will, and so never by the user's own name for it.
  const topicName = cleanName(topic.shared_title?.text ?? "") || nameToCopy(topic);
  const code = appUrl === null ? invite : inviteLink(appUrl, invite);
  const who = p.invites(name === null ? null : isolated(name), isolated(topicName));
  const words = `${who}\n${appUrl === null ? p.paste : p.open}`.replace(LAYOUT_MARKS, "");
  return `${words}\n\n${code}`;
}
