// Removals that crossed, as the other members see them.
import { act, fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import { topicId } from "../../ipc/mock";
import { FAMILY } from "../../ipc/mock/family";
import { KEN, LEA } from "../../ipc/mock/people";
import { useDevices } from "../../stores/devices/devices";
import { useRoster } from "../../stores/private/roster";
import { openFamily } from "../../testing/app";

it("an all-clear ends only the warning that was on screen", async () => {
  const { mock, user } = await openFamily();
  const dispute = {
    topic: FAMILY,
    topic_id: topicId(FAMILY),
    person: KEN,
    is_own: false,
    devices: ["3f".repeat(32)],
    people: [],
    code: "first",
  };
  mock.world.checklist.disputes = [dispute];
  await act(useDevices.getState().load);
  const text = () => document.querySelector(".timeline-notice")?.textContent ?? "";
  expect(text()).toMatch(/came in: the device 3f3f3f3f\. Ask .* by voice/);

  mock.world.checklist.disputes = [{ ...dispute, people: [LEA], code: "second" }];
  // At once, before the page reads the checklist again.
  fireEvent.click(screen.getByRole("button", { name: "All is well" }));
  await screen.findByText("The warning could not be ended");
  expect(text()).toContain(LEA.name);

  await user.click(screen.getByRole("button", { name: "All is well" }));
  await waitFor(() => {
    expect(text()).not.toContain("came in");
  });
});

it("members read what somebody needs whose devices removed each other", async () => {
  const { mock } = await openFamily();
  Object.assign(mock.world.rosters.get(FAMILY) ?? {}, { left: [LEA], lockedOut: [LEA] });
  await act(() => useRoster.getState().load(topicId(FAMILY)));
  expect(document.querySelector(".timeline-notice")?.textContent).toMatch(/An admin must remove/);
});
