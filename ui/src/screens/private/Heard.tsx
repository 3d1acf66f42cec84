// Whether another member has heard of this device's latest removal, invite or leave.
import { Notice } from "../../components/Notice";
import { StatusIcon } from "../../components/signs/StatusIcon";
import { usePoll } from "../../components/usePoll";
import { useRead } from "../../components/useRead";
import { useText } from "../../i18n";
import { ownDeviceName } from "../../i18n/device-names";
import * as ipc from "../../ipc";
import type { HeardView } from "../../ipc/bindings";
import { useDevices } from "../../stores/devices/devices";
import { useReminded } from "../../stores/private/unheard";

const ASK_MS = 1000;

export const isPending = ({ heard, has_others }: HeardView): boolean => has_others && !heard;

const readHeard = async (topic: string, change: string | null) => ({
  change,
  view: await ipc.heard(topic),
});

/**
 * Asks until a member has heard of the statement `change`. Null without one, before the first answer,
 * and if the node cannot tell.
 */
export function useHeard(topic: string, change: string | null): HeardView | null {
  const { value: answer, reload } = useRead(change === null ? null : readHeard, [topic, change]);
  const view = answer?.change === change ? answer.view : null;
  usePoll(view !== null && isPending(view), ASK_MS, reload);
  return view;
}

function useSentence({ heard, own_device, is_in_mailbox }: HeardView): string {
  const t = useText();
  const devices = useDevices((store) => store.view);
  if (heard) return t.private.heard.done;
  if (is_in_mailbox === true) return t.private.heard.inMailbox;
  if (own_device === null) return t.private.heard.notYet;
  return t.private.heard.byOwnDevice(ownDeviceName(own_device, devices, t));
}

/** For a dialog. Says nothing where nobody else is in the topic. */
export function HeardLine({ view }: { view: HeardView }) {
  const sentence = useSentence(view);
  if (!view.heard && !view.has_others) return null;
  return (
    <p className="heard" role="status">
      <StatusIcon kind={view.heard ? "done" : "trying"} />
      {sentence}
    </p>
  );
}

/** Above the posts of a topic, until a member has heard. */
export function Unheard({ topic }: { topic: string }) {
  const view = useReminded().find((one) => one.topic_id === topic);
  return view === undefined ? null : <UnheardNotice view={view} />;
}

function UnheardNotice({ view }: { view: HeardView }) {
  return (
    <div className="timeline-notice">
      <Notice kind={view.is_in_mailbox === true ? "info" : "warn"}>{useSentence(view)}</Notice>
    </div>
  );
}
