// Requests of others in the inbox, and talks that begin at a person.
import { act, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { REQUESTS } from "../../ipc/mock/talks";
import type { Mock } from "../../ipc/mock";
import { useView } from "../../stores/view";
import { openMeshLab, postWith, topics } from "../../testing/app";
import { topicId } from "../../ipc/mock/ids";

const inbox = () => within(screen.getByRole("complementary"));
const place = () => topics().getByRole("button", { name: /^Inbox/ });

/** Two requests come: of somebody whom one knows, and of a stranger. */
function ask(mock: Mock): void {
  mock.world.requests = [...REQUESTS];
  act(() => {
    for (const { topic, by } of REQUESTS) mock.tell({ topic, type: "invited", author: by });
  });
}

describe("requests in the inbox", () => {
  it("counts those of people whom one knows, and folds the others", async () => {
    const { user, mock } = await openMeshLab();
    ask(mock);
    await waitFor(() => {
      expect(place()).toHaveTextContent("1 new");
    });
    await user.click(place());
    await inbox().findByText(/asks to talk/);
    expect(inbox().getByText(/You are both in/)).toHaveTextContent(/Only the two of you/);
    expect(inbox().queryByText(/invites you/)).toBeNull();
    await user.click(inbox().getByRole("button", { name: /1 more request/ }));
    expect(inbox().getByText(/invites you/)).toBeVisible();
  });

  it("opens the talk, or tells the sender nothing", async () => {
    const { user, mock } = await openMeshLab();
    ask(mock);
    await user.click(place());
    await inbox().findByText(/asks to talk/);
    await user.click(inbox().getByRole("button", { name: /1 more request/ }));
    const notNow = inbox().getAllByRole("button", { name: "Not now" });
    await user.click(notNow[1] as HTMLElement);
    await waitFor(() => {
      expect(inbox().queryByText(/invites you/)).toBeNull();
    });
    expect(mock.world.requests).toHaveLength(1);
    await user.click(inbox().getByRole("button", { name: "Talk" }));
    await waitFor(() => {
      expect(useView.getState().topic).toBe(topicId("@henrik sørensen"));
    });
    expect(inbox().queryByText(/asks to talk/)).toBeNull();
  });
});

describe("a person", () => {
  it("is asked to talk from their card", async () => {
    const { user } = await openMeshLab();
    const post = within(postWith(/13:00 works/));
    await user.click(post.getByRole("button", { name: /About.*Léa Fournier/ }));
    await user.click(await screen.findByRole("button", { name: /^Talk to .*Léa Fournier/ }));
    await waitFor(() => {
      expect(useView.getState().topic).toBe(topicId("@léa fournier"));
    });
    expect(screen.queryByRole("dialog")).toBeNull();
    await screen.findByText(/Léa Fournier.* is asked in. You can write already./);
    await screen.findByRole("heading", { name: /Léa Fournier.* has not answered yet/ });
    screen.getByText(/^Private: for you and .*Léa Fournier/);
  });
});
