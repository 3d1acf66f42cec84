import { act, render, screen } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { PairingWords } from "./PairingWords";

const setupProgress = vi.hoisted(() => vi.fn<() => Promise<object>>());

vi.mock("../../ipc", async (original) => ({ ...(await original<object>()), setupProgress }));

afterEach(() => {
  vi.useRealTimers();
});

async function poll(progress: object): Promise<void> {
  setupProgress.mockResolvedValue(progress);
  await act(() => vi.advanceTimersByTimeAsync(500));
}

it("shows the three words only while the other device asks", async () => {
  vi.useFakeTimers();
  render(<PairingWords />);
  await poll({});
  expect(screen.queryByRole("status")).toBeNull();
  await poll({ words: "heron maple river" });
  expect(screen.getByRole("status")).toHaveTextContent(/allow this one there.*heron maple river/);
  await poll({});
  expect(screen.queryByRole("status")).toBeNull();
});
