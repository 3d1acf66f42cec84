// Something that a form asks of Rust: whether it is under way, and why it was refused.
import { useState } from "react";
import * as ipc from "../ipc";
import type { AppError } from "../ipc/bindings";

export function useAsking() {
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState<AppError | null>(null);
  /** One thing at a time. Returns why it failed, if it did. */
  const ask = async (act: () => Promise<void>): Promise<AppError | null> => {
    if (isBusy) return null;
    setBusy(true);
    setError(null);
    let failed: AppError | null = null;
    try {
      await act();
    } catch (thrown) {
      failed = ipc.errorOf(thrown);
      // The user gave it up, and needs no message.
      if (failed.code !== "interrupted") setError(failed);
    }
    setBusy(false);
    return failed;
  };
  return {
    isBusy,
    error,
    ask,
    /** The form was changed, so that the error is about something else. */
    forget: () => {
      setError(null);
    },
  };
}
