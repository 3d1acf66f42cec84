// An invite that comes by a link, on the mock: it is looked at before it is used, wherever one is.
import { screen, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import * as ipc from "../../ipc";
import { byPencil, composer, openApp } from "../../testing/app";
import { topicId } from "../../ipc/mock/ids";

const dialog = (name: string) => screen.findByRole("dialog", { name });
const CHECK = "Check this invite";

async function linkOf(topic: string) {
  const { ticket } = await ipc.makeInvite(topicId(topic), true, 1000, null);
  return `kukuri:${ticket}`;
}

describe("a link to an invite", () => {
  it("is shown, and sends nothing", async () => {
    const { mock } = await openApp({ hasPrivate: true });
    const link = await linkOf("kobo homelab");
    mock.open(link);
    const shown = within(await dialog(CHECK));
    shown.getByText("boat-share");
    // A key that was meant for something else must press no button.
    expect(screen.getByRole("dialog")).toHaveFocus();
    expect(mock.calls.map(({ name }) => name)).not.toContain("topic.accept");
  });

  it("waits until the app is ready", async () => {
    const { user, mock } = await openApp({ stage: "first_start", hasPrivate: true });
    mock.world.link = await linkOf("kobo homelab");
    await user.click(screen.getByRole("radio", { name: /Look around/ }));
    await user.type(screen.getByRole("textbox", { name: /people call you/ }), "Aya{Enter}");
    await dialog(CHECK);
  });

  it("leaves a dialog open while the user types into it", async () => {
    const { user, mock } = await openApp({ hasPrivate: true });
    const link = await linkOf("kobo homelab");
    await user.click(composer());
    await byPencil(user, "New private topic");
    const field = within(screen.getByRole("dialog")).getByRole("textbox");
    await user.type(field, "lob");
    mock.open(link);
    await user.keyboard("by");
    expect(field).toBeInTheDocument();
    expect(field).toHaveValue("lobby");
    // It is made, and the topic opens first.
    await user.keyboard("{Enter}");
    await dialog(CHECK);
  });

  it.each(["kukuri:", "kukuri:kukuri1abc"])("that holds none is told so: %s", async (link) => {
    const { mock } = await openApp();
    mock.open(link);
    await screen.findByText(/^This invite link is incomplete/);
    expect(screen.queryByRole("dialog")).toBeNull();
  });
});
