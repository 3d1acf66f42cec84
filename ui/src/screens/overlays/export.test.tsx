// Exporting a topic, in the window as a whole.
import { screen, waitFor, within } from "@testing-library/react";
import { expect, it } from "vitest";
import { textOf } from "../../i18n";
import { connect } from "../../ipc";
import { BROWSER_SIDE } from "../../ipc/browser/transport";
import { answerWith, argsOf, openFamily } from "../../testing/app";

async function openMenu(isBrowser = false) {
  const app = await openFamily();
  if (isBrowser) connect({ ...app.mock.transport, browser: BROWSER_SIDE });
  const head = within(document.querySelector(".head-topic") as HTMLElement);
  await app.user.click(head.getByRole("button", { name: textOf("en").more }));
  return app;
}

async function openDialog() {
  const app = await openMenu();
  await app.user.click(await screen.findByRole("menuitem", { name: "Export" }));
  await screen.findByRole("textbox", { name: "New folder" });
  return app;
}

it("can be repeated after an error, and says where the export is and what it lacks", async () => {
  const { user, mock } = await openDialog();
  mock.failNext("export.start", "disk_full");
  await user.click(screen.getByRole("button", { name: "Export" }));
  await screen.findByText(/Could not export/);
  await user.click(screen.getByRole("button", { name: "Export" }));
  await screen.findByText(/^~\/kukuri-.+-\d{4}-\d\d-\d\d\/index.html$/);
  screen.getByText(/Some messages may be missing/);
  screen.getByText(/not on this device: 2/);
  screen.getByText(/not encrypted/);
  expect(screen.queryByText(/Disappearing messages left out/)).toBeNull();
});

it("is cancelled with its dialog", async () => {
  const { user, mock } = await openDialog();
  answerWith(mock, { "operation.result": () => null });
  await user.click(screen.getByRole("button", { name: "Export" }));
  await user.click(screen.getByRole("button", { name: "Cancel" }));
  await waitFor(() => {
    expect(argsOf(mock, "operation.cancel")).toHaveLength(1);
  });
});

it("is not offered in a browser", async () => {
  await openMenu(true);
  await screen.findByRole("menuitem", { name: /Leave/ });
  expect(screen.queryByRole("menuitem", { name: "Export" })).toBeNull();
});
