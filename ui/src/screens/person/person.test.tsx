// The card of a person, and what one says about oneself.
import { fireEvent, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { useView } from "../../stores/app/view";
import { chooseRare, openMeshLab, postWith } from "../../testing/app";
import { topicId } from "../../ipc/mock/ids";

const card = async (name: string) => within(await screen.findByRole("dialog", { name }));

describe("the card of a person", () => {
  it("opens from a post, and says who it is and where one meets them", async () => {
    const { user } = await openMeshLab();
    const post = postWith(/13:00 works/);
    await user.click(within(post).getByRole("button", { name: /About.*Léa Fournier/ }));
    const lea = await card("\u2068Léa Fournier\u2069");
    await lea.findByText(/Antennas, bread, and long walks\./);
    const shared = within(lea.getByRole("region", { name: "Topics that you share" }));
    await user.click(shared.getByRole("button", { name: "mesh-lab" }));
    expect(screen.queryByRole("dialog")).toBeNull();
    expect(useView.getState().topic).toBe(topicId("mesh-lab"));
  });

  it("mutes the person, whose posts are then gone, and shows them again", async () => {
    const { user, mock } = await openMeshLab();
    fireEvent.contextMenu(postWith(/13:00 works/));
    await chooseRare(user, /^About/);
    const lea = await card("\u2068Léa Fournier\u2069");
    await user.click(await lea.findByRole("button", { name: "Mute" }));
    await lea.findByText("You do not see their messages.");
    expect(mock.world.muted.size).toBe(1);
    await waitFor(() => {
      expect(screen.queryByText(/13:00 works/)).toBeNull();
    });
    await user.click(lea.getByRole("button", { name: "Unmute" }));
    await user.keyboard("{Escape}");
    await screen.findByText(/13:00 works/);
  });
});

describe("one's own profile", () => {
  const about = () => screen.findByRole("textbox", { name: "About you" });

  it("is changed in the settings, to which one's own cloth leads", async () => {
    const { user, mock } = await openMeshLab();
    const post = postWith(/three mounting plates/);
    await user.click(within(post).getByRole("button", { name: /^About/ }));
    await user.type(await about(), "weaves, mostly{Enter}Kyoto");
    await user.click(screen.getByRole("button", { name: "Save" }));
    await waitFor(() => {
      expect(mock.world.about).toBe("weaves, mostly\nKyoto");
    });
  });

  it("says that the name is missing", async () => {
    const { user } = await openMeshLab();
    const post = postWith(/three mounting plates/);
    await user.click(within(post).getByRole("button", { name: /^About/ }));
    await user.clear(await screen.findByRole("textbox", { name: "Name" }));
    await user.click(screen.getByRole("button", { name: "Save" }));
    expect((await screen.findByRole("alert")).textContent).toMatch(/fill/i);
  });

  it("is refused at once where it is too long, and nothing of it is cut", async () => {
    const { user, mock } = await openMeshLab();
    await user.keyboard("{Control>},{/Control}");
    const field = await about();
    fireEvent.change(field, { target: { value: "猫".repeat(501) } });
    await screen.findByText("Too long: 501 of at most 500 characters.");
    await user.click(screen.getByRole("button", { name: "Save" }));
    expect(field).toHaveFocus();
    expect(mock.calls.some((call) => call.name === "set_profile")).toBe(false);
    fireEvent.change(field, { target: { value: "😀".repeat(500) } });
    await screen.findByText("0 characters left.");
  });
});
