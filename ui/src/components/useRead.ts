// Reads something from the node for one component. What several screens share belongs in a store.
import { useCallback, useEffect, useRef, useState } from "react";
import * as ipc from "../ipc";
import type { AppError } from "../ipc/bindings";

type Answer<T> = {
  /** Null at first. It stays during the next read, and if that fails. */
  value: T | null;
  /** Why the latest read failed. */
  error: AppError | null;
};

/**
 * Calls `read(...args)`, and again when one of `args` or `triggers` changes. A null `read` reads
 * nothing. `reload` reads again, never rejects, and keeps its identity.
 */
export function useRead<Args extends unknown[], T>(
  read: ((...args: Args) => Promise<T>) | null,
  args: NoInfer<Args>,
  triggers: readonly unknown[] = [],
): Answer<T> & { reload: () => Promise<void> } {
  const [answer, setAnswer] = useState<Answer<T>>({ value: null, error: null });
  const load = useRef<(() => Promise<void>) | null>(null);
  useEffect(() => {
    if (read === null) return;
    let asked = 0;
    // Only a later answer outdates one, so that polling a slow node still shows something.
    let shown = 0;
    load.current = async () => {
      const turn = ++asked;
      const next = await read(...args).then(
        (value) => ({ value, error: null }),
        (thrown: unknown) => ({ error: ipc.errorOf(thrown) }),
      );
      if (turn < shown) return;
      shown = turn;
      setAnswer((last) => ({ ...last, ...next }));
    };
    void load.current();
    return () => {
      shown = Infinity;
      load.current = null;
    };
    // eslint-disable-next-line react-hooks/exhaustive-deps -- the caller lists them
  }, [read === null, ...args, ...triggers]);
  const reload = useCallback(async () => load.current?.(), []);
  return { ...answer, reload };
}
