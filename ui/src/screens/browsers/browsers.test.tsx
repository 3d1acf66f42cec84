// The window's dialog that signs browsers in and out.
import { render, screen, waitFor } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { StrictMode } from "react";
import { expect, it, vi } from "vitest";
import { connect } from "../../ipc";
import type { OfferState } from "../../ipc/bindings";
import { KEN } from "../../ipc/mock/people";
import { answerWith, argsOf, freshMock } from "../../testing/app";
import { BrowsersDialog } from "./BrowsersDialog";

const ASKING: OfferState = { state: "asking", words: "oak elm fir", agent: "Safari on iPhone" };

async function openDialog(state: OfferState = { state: "waiting" }) {
  const mock = freshMock();
  connect({
    ...mock.transport,
    call: async (name, args) =>
      name === "web.offer" ? (state as never) : mock.transport.call(name, args),
  });
  const view = render(<BrowsersDialog onClose={() => undefined} />, { wrapper: StrictMode });
  await screen.findByText("Old phone");
  const user = userEvent.setup();
  const press = async (name: string | RegExp) =>
    user.click(await screen.findByRole("button", { name }));
  return { mock, view, user, press };
}

it("serves nothing before Show code, and ends the code with the dialog", async () => {
  const { mock, view, press } = await openDialog();
  expect(argsOf(mock, "web.add")).toEqual([]);
  await press("Show code");
  await screen.findByText("K7M2-Q9X4");
  expect(argsOf(mock, "web.answer")).toEqual([]);
  view.unmount();
  expect(argsOf(mock, "web.answer")).toEqual([{ id: 1, is_allowed: false }]);
});

it("names the host of the app beforehand, and the warning of the other way", async () => {
  const mock = freshMock();
  const list = { ...(await mock.transport.call("web.list", {})), app_url: "https://app.example" };
  const offer = await mock.transport.call("web.add", { name: null, reach: "network", asks: true });
  const other = "https://10.8.0.2:4880";
  const asked: unknown[] = [];
  connect({
    ...mock.transport,
    call: async (name, args) => {
      if (name === "web.list") return list as never;
      if (name !== "web.add") return mock.transport.call(name, args);
      asked.push(args);
      return { ...offer, other_addresses: [other] } as never;
    },
  });
  render(<BrowsersDialog onClose={() => undefined} />);
  await screen.findByText(/comes from app\.example\. Whoever controls/);
  expect(screen.queryByText(/will warn/)).toBeNull();
  await userEvent.click(screen.getByRole("switch", { name: "Only on this Wi-Fi" }));
  expect(screen.getByText(/will warn of the certificate, and this way cannot/)).toBeVisible();
  await userEvent.click(screen.getByRole("button", { name: "Show code" }));
  await userEvent.selectOptions(await screen.findByRole("combobox"), other);
  expect(screen.getByText(other, { selector: "code" })).toBeVisible();
  expect(asked).toMatchObject([{ reach: "network" }]);
});

it("asks with the focus on Refuse", async () => {
  const { mock, user, press } = await openDialog(ASKING);
  await press("Show code");
  expect(await screen.findByRole("alert")).toHaveTextContent(/Safari on iPhone.*oak elm fir/);
  await user.keyboard("{Enter}");
  await screen.findByText("The code has expired.");
  expect(argsOf(mock, "web.answer")).toEqual([{ id: 1, is_allowed: false }]);
});

it("leaves a browser allowed when the dialog closes at once", async () => {
  const { mock, view, press } = await openDialog(ASKING);
  await press("Show code");
  await press("Allow this browser");
  view.unmount();
  expect(argsOf(mock, "web.answer")).toEqual([{ id: 1, is_allowed: true }]);
});

it("renames a browser, and offers to close its invites when it is signed out", async () => {
  const { mock, user, press } = await openDialog();
  await press(/Rename .Old phone/);
  await user.keyboard(", lost{Enter}");
  await press(/Sign out .Old phone, lost/);
  expect(screen.getByRole("checkbox", { name: /the 2 open invites/ })).toBeChecked();
  await press("Sign out");
  await waitFor(() => expect(screen.queryByText(/Old phone/)).toBeNull());
  expect(argsOf(mock, "web.remove")).toEqual([{ browser: "Old phone", close_invites: true }]);
});

it("says which invites of a removed browser it cannot revoke", async () => {
  const { mock, press } = await openDialog();
  const old = (await mock.transport.call("web.list", {})).browsers.at(-1);
  if (old === undefined) throw new Error("the mock has no browser");
  answerWith(mock, { "web.remove": () => ({ ...old, open_in_left: ["family"] }) });
  await press(/Sign out .Old phone/);
  await press("Sign out");
  expect(await screen.findByRole("alert")).toHaveTextContent(
    /invite to .family., which you are no/,
  );
});

it("names what a removed browser changed of a mailbox, and undoes it", async () => {
  const { mock, press } = await openDialog();
  const old = (await mock.transport.call("web.list", {})).browsers.at(-1);
  if (old === undefined) throw new Error("the mock has no browser");
  const change = {
    topic: "family",
    topic_id: "ab".repeat(32),
    added: ["wss://evil.example/secret"],
    dropped: ["wss://one.example"],
    declined: [],
    is_switched_off: false,
    proposed: ["wss://evil.example/secret"],
  };
  const revert = vi.fn(() => change);
  answerWith(mock, {
    "web.remove": () => ({ ...old, mailboxes: [change] }),
    "mailbox.revert": revert,
  });
  await press(/Sign out .Old phone/);
  await press("Sign out");
  expect(await screen.findByRole("alert")).toHaveTextContent(
    /mailbox of .family.*Removed .one.example..*Added .evil.example.\.Suggested/,
  );
  await press(/Undo the changes/);
  await screen.findByText(/are undone/);
  expect(revert.mock.calls).toEqual([[{ topic: `id:${change.topic_id}`, browser: old.id }]]);
});

it("signs out all and ends the code", async () => {
  const { mock, press } = await openDialog();
  await press("Show code");
  await press("Sign out all and switch off");
  expect(argsOf(mock, "web.remove")).toEqual([]);
  await press("Sign out all and switch off");
  await waitFor(() => expect(screen.queryByText("Signed-in browsers")).toBeNull());
  const ending = mock.calls
    .map(({ name }) => name)
    .filter((name) => /^web\.(end|remove)/.test(name));
  expect(ending).toEqual(["web.end_codes", "web.remove", "web.remove"]);
  expect(argsOf(mock, "web.answer")).toEqual([{ id: 1, is_allowed: false }]);
});

it("lists a signed-out browser with its invites and who came by them", async () => {
  const mock = freshMock();
  const list = await mock.transport.call("web.list", {});
  const traces = { is_signed_out: true, newcomers: [{ author: KEN, topic: "family" }] };
  const browsers = list.browsers.slice(1).map((one) => ({ ...one, ...traces }));
  connect({
    ...mock.transport,
    call: async (name, args) =>
      name === "web.list" ? ({ ...list, browsers } as never) : mock.transport.call(name, args),
  });
  render(<BrowsersDialog onClose={() => undefined} />);
  await screen.findByText(/signed out; open invites: 2/);
  expect(screen.getByText(/Ken.* joined .family. by an invite/)).toBeVisible();
  await userEvent.click(screen.getByRole("button", { name: /Remove .Old phone/ }));
  await userEvent.click(screen.getByRole("button", { name: "Remove" }));
  expect(argsOf(mock, "web.remove")).toEqual([{ browser: "Old phone", close_invites: true }]);
});
