// Connection lists the devices of a topic with their paths.
import { render, screen, waitFor, within } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import { KEN } from "../../ipc/mock/people";
import { setOnline } from "../../ipc/mock/presence";
import { useApp } from "../../stores/app/app";
import { usePresence } from "../../stores/people/presence";
import { useRoster } from "../../stores/private/roster";
import { freshMock } from "../../testing/app";
import { ConnectionView } from "./ConnectionView";

async function open(name: string) {
  const { world } = freshMock({ hasPrivate: true });
  const topic = world.topics.get(name);
  if (topic === undefined) throw new Error(`the mock has no ${name}`);
  await useApp.getState().start();
  if (topic.visibility === "private") await useRoster.getState().load(topic.id);
  render(<ConnectionView topic={topic} />);
  const list = within(await screen.findByRole("region", { name: "Devices" }));
  expect(screen.queryByText(/relay|\sms$/)).toBeNull();
  // The panel may call the same people "away", so no device is "online".
  expect(list.getAllByText("connected")).not.toHaveLength(0);
  expect(list.queryByText("online")).toBeNull();
  await userEvent.click(screen.getByRole("button", { name: "Details" }));
  return { world, rows: () => list.getAllByRole("listitem").map((row) => row.textContent) };
}

it("shows the path and the distance of each neighbour in a public topic", async () => {
  const { rows } = await open("mesh-lab");
  expect(rows()).toHaveLength(5);
  expect(rows()[0]).toMatch(/^みなと.*found on the LAN.*LAN0\.6\sms$/);
  expect(rows()[4]).toMatch(/^Léa Fournier.*found by DHT.*relay231\sms$/);
  expect(screen.getByText(/^A relay sees the sender/)).toBeDefined();
});

it("shows every member device of a private topic, also one behind other members", async () => {
  const { world, rows } = await open("kobo homelab");
  expect(rows()).toHaveLength(5);
  expect(rows()[0]).toMatch(/^Mika.*direct18\sms$/);
  expect(rows()[1]).toMatch(/^Aya Kitamura.*this device$/);
  expect(rows()[4]).toMatch(
    /^Ken.*offline, last here on .*Gets the update when it is back online\.$/,
  );

  setOnline(world, KEN);
  usePresence.getState().refresh();
  await waitFor(() => {
    expect(rows()[4]).toMatch(/^Ken.*connected through other members$/);
  });
  expect(screen.getByRole("heading", { level: 2 }).textContent).toMatch(/^3 people/);
});
