// Copying and sharing say what really happened.
import { afterEach, expect, it, vi } from "vitest";
import { en } from "../i18n/en";
import { useToasts } from "../stores/app/toasts";
import { copyText } from "./clipboard";
import { share } from "./share";

const said = () => useToasts.getState().toasts.map(({ text }) => text(en));
const refusing = (name: string) => () => Promise.reject(new DOMException("no", name));

afterEach(() => {
  vi.unstubAllGlobals();
  useToasts.setState({ toasts: [] });
});

it("does not claim a copy that the browser has refused", async () => {
  vi.stubGlobal("navigator", { clipboard: { writeText: refusing("NotAllowedError") } });
  document.execCommand = () => false;
  await copyText("an invite");
  expect(said()).toEqual([en.notCopied]);
});

it("copies what the browser refuses to share, but not what the user has cancelled", async () => {
  const writeText = vi.fn(() => Promise.resolve());
  vi.stubGlobal("navigator", { share: refusing("AbortError"), clipboard: { writeText } });
  await share("an invite");
  expect(said()).toEqual([]);
  vi.stubGlobal("navigator", { share: refusing("NotAllowedError"), clipboard: { writeText } });
  await share("an invite");
  expect(writeText).toHaveBeenCalledExactlyOnceWith("an invite");
  expect(said()).toEqual([en.copied]);
});
