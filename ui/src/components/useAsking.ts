// Something that a form asks of Rust: whether it is under way, and why it was refused.
import { useState } from "react";
import * as ipc from "../ipc";
import type { AppError } from "../ipc/bindings";

type Act = (() => Promise<void>) | (() => Promise<AppError | null | undefined>);

/** With `keepsError`, an error stays on screen until the next attempt has ended. */
export function useAsking({ keepsError = false } = {}) {
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState<AppError | null>(null);
  /** One thing at a time. `act` throws or returns its error. Returns why it failed, if it did. */
  const ask = async (act: Act): Promise<AppError | null> => {
    if (isBusy) return null;
    setBusy(true);
    if (!keepsError) setError(null);
    let failed: AppError | null;
    try {
      failed = (await act()) ?? null;
    } catch (thrown) {
      failed = ipc.errorOf(thrown);
    }
    // The user gave it up, and needs no message.
    setError(failed?.code === "interrupted" ? null : failed);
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
