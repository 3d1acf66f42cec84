// The people of a public topic.
import { render, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { AYA, PEERS } from "../../ipc/mock/people";
import { useApp } from "../../stores/app/app";
import { useContacts } from "../../stores/people/contacts";
import { useMembers } from "../../stores/people/members";
import { freshMock } from "../../testing/app";
import { OnlinePeople } from "./OnlinePeople";

it("says 'not the one you know' only of a name that the user knows", async () => {
  freshMock();
  await useApp.getState().start();
  await Promise.all([useContacts.getState().load(), useMembers.getState().load()]);
  const names = ["Taro", "Taro", AYA.name];
  const here = PEERS.slice(0, 3).map((peer, index) => ({
    ...peer,
    author: peer.author && { ...peer.author, name: names[index] ?? null },
  }));
  useMembers.setState({ here });
  render(<OnlinePeople own={AYA} />);
  expect(await screen.findByText(/you know/)).toHaveTextContent("Aya");
  const keys = screen.getAllByRole("button", { name: /Taro/ }).map((one) => one.textContent);
  expect(keys).toHaveLength(2);
  for (const key of keys) expect(key).toMatch(/Taro…\w{4} $/);
});
