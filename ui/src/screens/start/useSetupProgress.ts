// How far a restore or a pairing is at the first start. No node runs yet that could send events.
import { useEffect, useState } from "react";
import * as ipc from "../../ipc";
import type { ProgressView } from "../../ipc/bindings";

const POLL_MS = 500;

export function useSetupProgress(): ProgressView | undefined {
  const [progress, setProgress] = useState<ProgressView>();
  useEffect(() => {
    const timer = setInterval(() => {
      // The next poll comes soon, and the setup itself reports what is wrong.
      ipc.setupProgress().then(setProgress, () => undefined);
    }, POLL_MS);
    return () => {
      clearInterval(timer);
    };
  }, []);
  return progress;
}
