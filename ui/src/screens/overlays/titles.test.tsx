// The title that an admin has given a private topic: where it must not be taken for a name, and who changed it.
import { act, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { en } from "../../i18n/en";
import { FAMILY } from "../../ipc/mock/family";
import { KEN } from "../../ipc/mock/people";
import { useView } from "../../stores/app/view";
import { openByName } from "../../stores/topics/joining";
import { argsOf, changeTopic, openFamily } from "../../testing/app";

const button = (name: string) => screen.getByRole("button", { name });

it("asks before it joins the public topic that is named like a private topic's title", async () => {
  const { mock, user } = await openFamily();
  changeTopic(mock, FAMILY, { title: "The Satos" });
  act(() => useView.getState().setOverlay({ kind: "join", as: "public" }));
  await user.type(await screen.findByLabelText(en.joinLabel), "the satos{Enter}");
  await screen.findByText(/is a private topic of yours/);
  await user.click(button(en.private.add.openPrivate));

  await act(() => openByName("The Satos"));
  await screen.findByText(/is a private topic of yours/);
  expect(argsOf(mock, "topic.join")).toEqual([]);
  await user.click(button(en.private.add.joinPublic));
  expect(argsOf(mock, "topic.join")).toHaveLength(1);
});
