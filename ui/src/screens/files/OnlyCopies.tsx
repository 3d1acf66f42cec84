// Warns of the files that would be gone for good with a topic, a profile or a device.
import { Notice } from "../../components/Notice";
import { useRead } from "../../components/useRead";
import { sizeOf } from "../../domain/files";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { FileTotal, TopicId } from "../../ipc/bindings";

/** Null until the node has answered. */
type Count = FileTotal | "unknown" | null;

function useCount<T>(ask: (of: T) => Promise<FileTotal>, of: T): Count {
  const { value, error } = useRead(ask, [of]);
  return error === null ? value : "unknown";
}

/** The files of a topic, or with null of the profile, that only this device has. */
export const useOnlyHere = (topic: TopicId | null) => useCount(ipc.filesOnlyHere, topic);

/** The user's files that only another device of theirs has. */
export const useOnlyOn = (peer: string) => useCount(ipc.filesOnlyOn, peer);

export function OnlyCopies({ count, where }: { count: Count; where: "here" | "there" }) {
  const t = useText().files.only;
  if (count === "unknown") return <Notice kind="warn">{t.unknown}</Notice>;
  if (count === null || count.count === 0) return null;
  return <Notice kind="warn">{t[where](count.count, sizeOf(count.bytes))}</Notice>;
}
