// How the members of a topic were looked for. No event tells of that, so it is read while somebody looks.
import { useRead } from "../../components/useRead";
import * as ipc from "../../ipc";

const ASK_MS = 1000;

export const useExplain = (topic: string) =>
  useRead(ipc.explain, [topic], { everyMs: ASK_MS, isLive: true });
