import { act, renderHook } from "@testing-library/react";
import { expect, test } from "vitest";
import { errorOf } from "../ipc";
import { useAsking } from "./useAsking";

const FAILED = errorOf(new Error("refused"));

test.each([
  { keepsError: false, meanwhile: null },
  { keepsError: true, meanwhile: FAILED },
])("a returned error and the next attempt, keepsError $keepsError", async (row) => {
  const { result } = renderHook(() => useAsking(row));
  await act(() => result.current.ask(() => Promise.resolve(FAILED)));
  expect(result.current).toMatchObject({ isBusy: false, error: FAILED });
  let finish: (() => void) | undefined;
  act(() => void result.current.ask(() => new Promise<void>((resolve) => (finish = resolve))));
  expect(result.current).toMatchObject({ isBusy: true, error: row.meanwhile });
  await act(async () => finish?.());
  expect(result.current).toMatchObject({ isBusy: false, error: null });
});
