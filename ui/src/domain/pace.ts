// Slows work down: the first call runs at once, later ones wait their turn and run once.

export type Paced = { (): void; cancel: () => void };

/** One run. It ends once it `waits` for neither its timer nor its work. */
type Turn = { beganAt: number; timer: ReturnType<typeof setTimeout> | undefined; waits: number };

/**
 * Runs `work` at most once in `everyMs`, and once more after the last call. If it returns a promise, the next
 * run also waits for that, so that a slow link does not fill up with the same question.
 */
export function paced(everyMs: number, work: () => unknown): Paced {
  let turn: Turn | null = null;
  let isWanted = false;
  const endWait = (own: Turn) => {
    own.waits -= 1;
    if (turn !== own || own.waits > 0) return;
    turn = null;
    if (!isWanted) return;
    isWanted = false;
    run();
  };
  const setTimer = (own: Turn, ms: number) => {
    clearTimeout(own.timer);
    own.timer = setTimeout(() => {
      own.timer = undefined;
      endWait(own);
    }, ms);
  };
  const run = () => {
    const own: Turn = (turn = { beganAt: performance.now(), timer: undefined, waits: 1 });
    setTimer(own, everyMs);
    const done = work();
    if (!(done instanceof Promise)) return;
    own.waits += 1;
    void done.finally(() => endWait(own));
  };
  const call = () => {
    if (turn === null) return run();
    // In a hidden tab, a browser delays a long chain of timers that set each other by up to a minute. A timer that
    // the caller sets begins a new chain.
    if (!isWanted && turn.timer !== undefined)
      setTimer(turn, Math.min(everyMs, turn.beganAt + everyMs - performance.now()));
    isWanted = true;
  };
  return Object.assign(call, {
    cancel: () => {
      clearTimeout(turn?.timer);
      turn = null;
      isWanted = false;
    },
  });
}
