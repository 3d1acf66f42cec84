// The long operation that a form has started.
import { useState } from "react";
import * as ipc from "../ipc";
import type { OperationResult } from "../ipc/bindings";
import { resultOf, useOperations } from "../stores/devices/operations";

export function useOperation() {
  const [shown, setShown] = useState<number | null>(null);
  const progress = useOperations((running) => (shown === null ? undefined : running[shown]));
  const [handle] = useState(() => newHandle(setShown));
  return { progress, ...handle };
}

function newHandle(onChange: (id: number | null) => void) {
  let current: Promise<number> | null = null;
  return {
    /** Waits for the result of the operation whose id `starting` gives. */
    run: async (starting: Promise<number>): Promise<OperationResult> => {
      current = starting;
      try {
        const id = await starting;
        onChange(id);
        return await resultOf(id);
      } finally {
        current = null;
        onChange(null);
      }
    },
    /** Cancels it, also while it starts. `run` reports whatever goes wrong. */
    cancel: () => {
      current?.then(ipc.cancelOperation).catch(() => undefined);
    },
  };
}
