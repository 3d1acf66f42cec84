// How far a restore or a pairing is at the first start. No node runs yet that could send events.
import * as ipc from "../../ipc";
import type { ProgressView } from "../../ipc/bindings";
import { useRead } from "../../components/useRead";

const POLL_MS = 500;

/** The setup itself reports what is wrong. */
export const useSetupProgress = (): ProgressView | undefined =>
  useRead(ipc.setupProgress, [], { everyMs: POLL_MS }).value ?? undefined;
