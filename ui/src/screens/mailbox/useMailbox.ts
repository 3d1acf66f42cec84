// A topic's mailbox with the present state of its servers.
import { useRead } from "../../components/useRead";
import * as ipc from "../../ipc";
import type { MailboxView, TopicView } from "../../ipc/bindings";

/** No event tells of a server's state. */
const ASK_MS = 1000;

export const useMailbox = ({ id, mailbox }: TopicView): MailboxView | undefined =>
  useRead(ipc.mailbox, [id], { everyMs: ASK_MS }).value ?? mailbox;
