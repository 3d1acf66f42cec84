// The title that an admin has given a private topic: where it must not be taken for a name, and who changed it.
import { act, renderHook, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import { en } from "../../i18n/en";
import type { TopicView } from "../../ipc/bindings";
import { FAMILY } from "../../ipc/mock/family";
import { KEN } from "../../ipc/mock/people";
import { useView } from "../../stores/app/view";
import { openByName } from "../../stores/topics/joining";
import { useTopics } from "../../stores/topics/topics";
import { argsOf, changeTopic, openFamily } from "../../testing/app";
import { useInviteMessage } from "../private/inviteMessage";

const titled = (text: string) => ({ title: text, shared_title: { text, by: KEN, revision: text } });
const button = (name: string) => screen.getByRole("button", { name });

it("asks before it joins the public topic that is named like a private topic's title", async () => {
  const { mock, user } = await openFamily();
  changeTopic(mock, FAMILY, { title: "The Satos" });
  act(() => useView.getState().setOverlay({ kind: "join", as: "public" }));
  await user.type(await screen.findByLabelText(en.joinLabel), "the satos{Enter}");
  await screen.findByText(/The Satos. is a private topic of yours/);
  await user.click(button(en.private.add.openPrivate));

  await act(() => openByName("The Satos"));
  await screen.findByText(/is a private topic of yours/);
  expect(argsOf(mock, "topic.join")).toEqual([]);
  await user.click(button(en.private.add.joinPublic));
  expect(argsOf(mock, "topic.join")).toHaveLength(1);
});

it("asks before a name that may be mistyped joins a public topic", async () => {
  const { mock, user } = await openFamily();
  await act(() => openByName("famly"));
  const field = await screen.findByLabelText(en.joinLabel);
  expect(field).toHaveValue("famly");
  expect(argsOf(mock, "topic.join")).toEqual([]);
  await user.type(field, "{Enter}");
  await waitFor(() => expect(argsOf(mock, "topic.join")).toHaveLength(1));
});

it("names the topic in an invite's message by its title, and not by the user's own name", async () => {
  await openFamily();
  const topic = { ...(useTopics.getState().topics[0] as TopicView), ...titled("The Satos") };
  const { result } = renderHook(() => useInviteMessage({ ...topic, title: "Mine" }, "kukuri1abc"));
  await waitFor(() => expect(result.current).toContain("invites you to “The Satos”"));
});

it("says who has changed the title, until the user dismisses that change", async () => {
  const { mock, user } = await openFamily();
  const notice = () => screen.queryByText(/changed the title/);
  changeTopic(mock, FAMILY, titled("The Satos"));
  expect(notice()).toHaveTextContent(/Ken.* changed the title to “.The Satos.”/);
  await user.click(button("OK"));
  expect(notice()).toBeNull();
  changeTopic(mock, FAMILY, { shared_title: { text: "The Satos", by: KEN, revision: "repair" } });
  expect(notice()).toBeNull();
  changeTopic(mock, FAMILY, titled("Home"));
  expect(notice()).toHaveTextContent("Home");
  const shared_title = { text: "Ours", by: mock.world.own, revision: "own" };
  changeTopic(mock, FAMILY, { shared_title });
  expect(notice()).toBeNull();
});
