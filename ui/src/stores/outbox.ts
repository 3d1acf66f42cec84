// Sends posts, quotes and edits one at a time, so that they arrive in the order of typing.
import { create } from "zustand";

export const useOutbox = create<{ last: Promise<unknown> }>(() => ({ last: Promise.resolve() }));

/** Runs `send` once all earlier sends have succeeded or failed. */
export function enqueue<T>(send: () => Promise<T>): Promise<T> {
  const last = useOutbox.getState().last.then(send, send);
  useOutbox.setState({ last });
  return last;
}
