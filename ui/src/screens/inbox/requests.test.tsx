// Requests of others in the inbox, and talks that begin at a person.
import { act, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { LEA } from "../../ipc/mock/people";
import { ANEW, REQUESTS } from "../../ipc/mock/talks";
import type { Mock } from "../../ipc/mock";
import { openTalk } from "../../stores/private/requests";
import { useView } from "../../stores/app/view";
import { argsOf, openMeshLab, postWith, topics } from "../../testing/app";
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
    await inbox().findByText(/wants to message you/);
    expect(inbox().getByText(/You are both in/)).toHaveTextContent(/Only the two of you/);
    expect(inbox().queryByText(/invites you/)).toBeNull();
    await user.click(inbox().getByRole("button", { name: /1 more request/ }));
    expect(inbox().getByText(/invites you/)).toBeVisible();
  });

  it("opens the talk, or tells the sender nothing", async () => {
    const { user, mock } = await openMeshLab();
    ask(mock);
    await user.click(place());
    await inbox().findByText(/wants to message you/);
    await user.click(inbox().getByRole("button", { name: /1 more request/ }));
    const notNow = inbox().getAllByRole("button", { name: "Not now" });
    await user.click(notNow[1] as HTMLElement);
    await waitFor(() => {
      expect(inbox().queryByText(/invites you/)).toBeNull();
    });
    expect(mock.world.requests).toHaveLength(1);
    await user.click(inbox().getByRole("button", { name: "Accept" }));
    await waitFor(() => {
      expect(useView.getState().topic).toBe(topicId("@henrik sørensen"));
    });
    expect(inbox().queryByText(/wants to message you/)).toBeNull();
  });
});

describe("a person", () => {
  it("is asked to talk from their card", async () => {
    const { user } = await openMeshLab();
    const post = within(postWith(/13:00 works/));
    await user.click(post.getByRole("button", { name: /About.*Léa Fournier/ }));
    await user.click(await screen.findByRole("button", { name: /^Message .*Léa Fournier/ }));
    await screen.findByText(/gets a message request/);
    await user.keyboard("Bonjour{Enter}");
    await waitFor(() => {
      expect(useView.getState().topic).toBe(topicId("@léa fournier"));
    });
    expect(screen.queryByRole("dialog")).toBeNull();
    await screen.findByText("Bonjour");
    screen.getByText(/^Private: for you and .*Léa Fournier/);
  });
});

describe("a talk that begins anew", () => {
  it("is accepted only beside its safety words", async () => {
    const { user, mock } = await openMeshLab();
    mock.world.requests = [ANEW];
    const post = within(postWith(/13:00 works/));
    await user.click(post.getByRole("button", { name: /About.*Léa Fournier/ }));
    await user.click(await screen.findByRole("button", { name: /^Message .*Léa Fournier/ }));
    await screen.findByText(/Answer that in the inbox first/);
    expect(argsOf(mock, "talk")).toEqual([]);
    expect(inbox().getByText(/orchard/).parentElement).toHaveTextContent(ANEW.anew_words ?? "-");
    await user.click(inbox().getByRole("button", { name: "The words match" }));
    await waitFor(() => {
      expect(useView.getState().topic).toBe(topicId("@léa fournier"));
    });
    expect(argsOf(mock, "request.accept")).toEqual([]);
    expect(screen.queryByText(/orchard/)).toBeNull();
  });

  it("shows its words to who asks, and is offered when the old talk is over", async () => {
    const { user, mock } = await openMeshLab();
    await act(() => openTalk(LEA));
    const key = "@léa fournier";
    const change = (talk: { is_over: boolean; words: string | null }) => {
      const topic = mock.world.topics.get(key);
      if (topic?.talk === undefined) throw new Error("there is no talk");
      mock.world.topics.set(key, { ...topic, talk: { ...topic.talk, ...talk } });
      mock.tell({ topic: key, type: "standing", standing: "in" });
    };
    change({ is_over: false, words: ANEW.anew_words });
    await waitFor(() => {
      expect(document.querySelector(".notice .safety-words")).toHaveTextContent(
        ANEW.anew_words ?? "-",
      );
    });
    change({ is_over: true, words: null });
    await user.click(await screen.findByRole("button", { name: "Start a new direct message" }));
    await waitFor(() => {
      expect(argsOf(mock, "talk")).toHaveLength(2);
    });
  });
});
