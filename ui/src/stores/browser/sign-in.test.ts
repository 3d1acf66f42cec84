import { afterEach, expect, it, vi } from "vitest";
import { isSignedIn, setToken } from "../../ipc/browser/token";
import { useLink } from "../app/link";
import { signOut, useSignIn } from "./sign-in";

const node = vi.hoisted(() => ({ isTunnel: false }));

vi.mock("../../ipc/browser/node", async (original) => ({
  ...(await original<object>()),
  get isTunnel() {
    return node.isTunnel;
  },
}));

// The node never answers.
vi.mock("../../ipc/browser/http", async (original) => ({
  ...(await original<object>()),
  request: () => new Promise(() => undefined),
}));

afterEach(() => {
  vi.useRealTimers();
});

it.each([true, false])("waits in the tunnel unless the node is lost (%s)", async (isLost) => {
  vi.useFakeTimers();
  node.isTunnel = true;
  setToken("token");
  useLink.setState({ isLost, awayAsOf: null });
  const signingOut = signOut();
  expect(isSignedIn()).toBe(!isLost);
  await vi.advanceTimersByTimeAsync(5000);
  await signingOut;
  expect([isSignedIn(), useSignIn.getState().isStillListed]).toEqual([false, true]);
});
