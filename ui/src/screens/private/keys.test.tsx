// New keys after a theft: the admin's field, and the robbed member's line.
import { act, fireEvent, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import type { ChecklistLine } from "../../ipc/bindings";
import { topicId } from "../../ipc/mock";
import { losePhone } from "../../ipc/mock/devices";
import { KEN } from "../../ipc/mock/people";
import { useDevices } from "../../stores/devices/devices";
import { useKeyRequests } from "../../stores/private/key-requests";
import { useView } from "../../stores/app/view";
import { openApp } from "../../testing/app";

const WORDS = "able acorn actor adobe agent";

describe("a new key", () => {
  it("is confirmed by typed words, which stay after a refusal", async () => {
    const { user, mock } = await openApp({ hasPrivate: true });
    const [topic = ""] = mock.world.rosters.keys();
    const request = { topic, topic_id: topicId(topic), person: KEN };
    const sign = { name: /lost a device/ };
    act(() => {
      useKeyRequests.setState({ requests: [request] });
    });
    // At once: the next refresh asks the mock, which has no requests.
    fireEvent.click(screen.getByRole("button", sign));
    const dialog = within(await screen.findByRole("dialog"));
    mock.failNext("topic.confirm", "refused");
    await user.type(dialog.getByLabelText("The five words"), `${WORDS}{Enter}`);
    await dialog.findByRole("alert");
    await user.click(dialog.getByRole("button", { name: "Confirm the key" }));
    await waitFor(() => {
      expect(screen.queryByRole("dialog")).toBeNull();
    });
    const sent = mock.calls.filter(({ name }) => name === "topic.confirm");
    const args = { topic, person: KEN.pubkey, words: WORDS };
    expect(sent.map((call) => call.args)).toEqual([args, args]);
  });

  it("is asked for by a line that names the words and whom to phone", async () => {
    const { mock } = await openApp({ hasPrivate: true });
    losePhone(mock.world);
    act(() => {
      useView.getState().openSettings("devices");
    });
    await screen.findByRole("heading", { name: /^Checklist/ });
    act(() => {
      const { view } = useDevices.getState();
      if (view === null) throw new Error("the devices are not loaded");
      const lines = view.checklist.lines.slice(0, 1).map((line): ChecklistLine => ({
        ...line,
        replacement: { what: "phone", people: [KEN], words: WORDS },
      }));
      useDevices.setState({ view: { ...view, checklist: { ...view.checklist, lines } } });
    });
    screen.getByText(/^Phone .+ and say these words/);
    expect(document.querySelector(".checklist .safety-words")).toHaveTextContent(WORDS);
  });
});
