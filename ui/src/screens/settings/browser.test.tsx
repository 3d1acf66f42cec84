// The settings that only a browser has.
import { render, screen } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import { freshMock } from "../../testing/app";
import { ThisBrowser } from "./ThisBrowser";

vi.mock("../../stores/browser/session", async (original) => ({
  ...(await original<object>()),
  loadSession: () => Promise.resolve(),
}));

it.each([
  ["Export a topic", /desktop app.*“Export”.*kukuri --profile=work export TOPIC FOLDER$/],
  ["Add a phone", /desktop app.*“Use kukuri on your phone”.*kukuri --profile=work web add$/],
  ["Add a computer", /desktop app.*“Add a device”.*kukuri --profile=work device add$/],
])("%s is explained for the app and the terminal", (name, how) => {
  freshMock();
  render(<ThisBrowser profile="work" />);
  expect(screen.getByRole("heading", { name }).parentElement).toHaveTextContent(how);
});
