// What the owner of a topic meets: the first member, the owner key, a copied profile.
import { act, screen, within } from "@testing-library/react";
import { expect, it } from "vitest";
import { enterFirst } from "../../ipc/mock/private";
import { useView } from "../../stores/app/view";
import { openApp } from "../../testing/app";

const button = (name: string | RegExp) => screen.findByRole("button", { name });

it("tells of the first member in the inbox", async () => {
  const { user, mock } = await openApp({ hasPrivate: true });
  await user.keyboard("{Control>}j{/Control}");
  enterFirst(mock.world);
  // The invites of others, by which people came into other topics, make no such item.
  const item = await button(/joined with your invite/);
  expect(item).toHaveTextContent(/Mika.*北村家.*The invite is now used up/);
  await user.click(item);
  await screen.findByRole("textbox", { name: /Write to/ });
});

it("moves the owner key to a file, which names and removes an admin", async () => {
  const { user, mock } = await openApp({ hasPrivate: true });
  enterFirst(mock.world);
  const role = () => mock.world.rosters.get("北村家")?.members[1]?.role;
  act(() => {
    useView.getState().openSettings("devices");
  });
  const keys = within(await screen.findByRole("region", { name: "Owner keys" }));
  const press = async (name: string | RegExp) => {
    await user.click(await keys.findByRole("button", { name }));
  };
  await press("Move to a file");
  await user.keyboard("{Enter}");
  expect(keys.getByRole("alert")).toHaveTextContent("Fill in this field.");
  await user.keyboard("~/key");
  await user.type(keys.getByLabelText("Passphrase"), "correct horse battery");
  await user.type(keys.getByLabelText("Repeat the passphrase"), "correct horse{Enter}");
  await keys.findByText("The passphrases do not match.");
  await user.keyboard(" battery{Enter}");
  await keys.findByText(/^In a file since \d+ \w+, not here/);
  await press("Use the file");
  await user.click(await keys.findByRole("radio"));
  await press("Make an admin");
  expect(await keys.findByRole("alert")).toHaveTextContent("does not hold the owner key");
  await user.type(keys.getByRole("textbox"), "~/key");
  mock.failNext("use_owner_key", "missing_passphrase");
  await press("Make an admin");
  expect(await keys.findByRole("alert")).toHaveTextContent("needs its passphrase");
  await user.type(keys.getByLabelText("Its passphrase"), "correct horse battery");
  await press("Make an admin");
  expect(role()).toBe("admin");
  const called = (name: string) => mock.calls.filter((one) => one.name === name);
  const sealed = { file: "~/key", passphrase: "correct horse battery" };
  expect(called("move_owner_key")).toMatchObject([{ args: sealed }]);
  expect(called("use_owner_key").at(-1)).toMatchObject({ args: sealed });
  await press("Use the file");
  await user.click(keys.getByRole("radio"));
  await user.type(keys.getByRole("textbox"), "~/key{Enter}");
  expect(role()).toBe("admin");
  await press(/Remove .Mika/);
  expect(role()).toBeUndefined();
});

it("says that a copy of the profile runs", async () => {
  await openApp({ isCopied: true });
  expect(await screen.findByText(/also runs on another machine/)).toBeVisible();
});
