// Follows the node's long operations: their progress comes as events, their result by a request.
import { create } from "zustand";
import * as ipc from "../../ipc";
import type { NewsBatch, OperationResult, ProgressView } from "../../ipc/bindings";

/** The last progress of each operation that runs, by its id. */
export const useOperations = create<Record<number, ProgressView | undefined>>(() => ({}));

/** Callers of `resultOf` that wait for the next end of an operation. */
const waiting = new Set<() => void>();

export function applyOperations({ events, is_over }: NewsBatch): void {
  let mayHaveEnded = is_over === true;
  for (const event of events) {
    mayHaveEnded ||= event.type === "resync";
    if (event.type !== "operation") continue;
    const { id, progress, is_finished } = event.operation;
    useOperations.setState({ [id]: is_finished ? undefined : progress });
    mayHaveEnded ||= is_finished;
  }
  if (!mayHaveEnded) return;
  for (const wake of waiting) wake();
  waiting.clear();
}

/** Waits until an operation has finished. Throws its failure. */
export async function resultOf(id: number): Promise<OperationResult> {
  for (;;) {
    // Registered before the request, so that an end between the two is not missed.
    const ended = new Promise<void>((wake) => waiting.add(wake));
    const result = await ipc.operationResult(id);
    if (result !== null) return result;
    await ended;
  }
}
