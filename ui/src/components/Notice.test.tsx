import { render, screen } from "@testing-library/react";
import userEvent from "@testing-library/user-event";
import { expect, it } from "vitest";
import type { AppError, Language } from "../ipc/bindings";
import { useSettings } from "../stores/app/settings";
import { useView } from "../stores/app/view";
import { freshMock } from "../testing/app";
import { ErrorNotice } from "./Notice";

const ERROR: AppError = {
  code: "not_found",
  message: "no request; cannot read /a/b; kukuri changed nothing",
  problem: { kind: "no_request", words: { en: "no request", ja: "申し込みがありません" } },
  note: { en: "kukuri changed nothing", ja: "変更していません" },
  details: ["cannot read /a/b"],
  remedy: { kind: "open_inbox", words: { en: "check your inbox", ja: "確かめてください" } },
};

async function show(language: Language, title?: string) {
  freshMock({ language });
  await useSettings.getState().load();
  render(<ErrorNotice error={ERROR} {...(title === undefined ? {} : { title })} />);
  return screen.getByRole("alert").textContent;
}

it.each([
  ["en", "No requestCheck your inbox.kukuri changed nothing. cannot read /a/b"],
  ["ja", "申し込みがありません確かめてください。変更していません。 /a/b"],
] as const)("shows problem, remedy, note and causes in %s", async (language, text) => {
  expect(await show(language)).toContain(text);
});

it.each(["Not accepted", "Not accepted: No request"])(
  "names the problem once under “%s”",
  async (title) => {
    expect((await show("en", title)).match(/No request/g)).toHaveLength(1);
  },
);

it("offers a button for a remedy that the window can carry out", async () => {
  await show("en");
  await userEvent.click(screen.getByRole("button", { name: "Inbox" }));
  expect(useView.getState().isInboxOpen).toBe(true);
});
