// Slows work down: the first call runs at once, later ones wait their turn and run once.

export type Paced = { (): void; cancel: () => void };

/**
 * Runs `work` at most once in `everyMs`, and once more after the last call. If it returns a promise, the next
 * run also waits for that, so that a slow link does not fill up with the same question.
 */
export function paced(everyMs: number, work: () => unknown): Paced {
  let turn: { timer?: ReturnType<typeof setTimeout>; waits: number } | null = null;
  let isWanted = false;
  const run = () => {
    const own: NonNullable<typeof turn> = (turn = { waits: 1 });
    const end = () => {
      own.waits -= 1;
      if (turn !== own || own.waits > 0) return;
      turn = null;
      if (!isWanted) return;
      isWanted = false;
      run();
    };
    own.timer = setTimeout(end, everyMs);
    const done = work();
    if (!(done instanceof Promise)) return;
    own.waits += 1;
    void done.finally(end);
  };
  const call = () => {
    if (turn === null) run();
    else isWanted = true;
  };
  return Object.assign(call, {
    cancel: () => {
      clearTimeout(turn?.timer);
      turn = null;
      isWanted = false;
    },
  });
}
