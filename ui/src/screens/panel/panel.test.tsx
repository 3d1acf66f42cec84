// The header of a topic or a talk, and the panel that it opens.
import { act, screen, waitFor, within } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { isolated } from "../../domain/names";
import { clock } from "../../domain/time";
import { connect } from "../../ipc";
import { topicId } from "../../ipc/mock";
import { arriveWrite, written } from "../../ipc/mock/entries";
import { FAMILY, FAMILY_NOW, familyOf, KEN_TALK } from "../../ipc/mock/family";
import { setAway } from "../../ipc/mock/presence";
import { useContacts } from "../../stores/people/contacts";
import { usePresence } from "../../stores/people/presence";
import { useSettings } from "../../stores/app/settings";
import { useView } from "../../stores/app/view";
import { argsOf, openFamily, topics } from "../../testing/app";

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["Date"], now: FAMILY_NOW });
});
afterEach(() => {
  vi.useRealTimers();
});

const panel = () => within(screen.getByRole("complementary"));
const dialog = () => within(screen.getByRole("dialog"));
const header = () => within(document.querySelector(".head-topic") as HTMLElement);
const members = () => [...document.querySelectorAll("[data-person]")].map((one) => one.textContent);

async function rename(user: Awaited<ReturnType<typeof openFamily>>["user"]): Promise<void> {
  await user.click(header().getByRole("button", { name: "More" }));
  await user.click(screen.getByRole("menuitem", { name: "Rename for me" }));
}

describe("a private topic", () => {
  it("names who is online, and since when the others are offline", async () => {
    const { mock } = await openFamily();
    await header().findByText(`${isolated("Minato")} and ${isolated("Grandpa")} are online`);
    setAway(mock.world, familyOf(mock.world).minato, new Date(FAMILY_NOW).toISOString());
    await header().findByText(`${isolated("Grandpa")} is online`);
    expect(members().slice(0, 2)).toEqual(["Aya you owner", "Grandpa online "]);
    expect(members()[3]).toBe(`Minato offline since ${clock(FAMILY_NOW, "en")} `);
    expect(screen.getByRole("complementary")).not.toHaveTextContent(/device|\bms\b/);
  });

  it("opens and closes its panel by its name", async () => {
    const { user } = await openFamily();
    await user.click(header().getByRole("button", { name: "Kitamura Family" }));
    expect(screen.queryByRole("complementary")).toBeNull();
    await user.click(header().getByRole("button", { name: "Kitamura Family" }));
    await panel().findByText("Private topic · 5 people");
  });

  it("says that a shared secret lets anybody in, also after a removal", async () => {
    const { mock } = await openFamily(FAMILY, {}, ({ topics }) => {
      const family = topics.get(FAMILY);
      if (family !== undefined) topics.set(FAMILY, { ...family, has_shared_secret: true });
    });
    const topic = topicId(FAMILY);
    const label = await panel().findByText(/Whoever has the secret can join/);
    expect(label).toHaveTextContent(`begins with ${topic.slice(0, 8)}.`);
    await panel().findByText("Minato");
    const { pubkey } = familyOf(mock.world).minato;
    act(() => {
      useView.getState().setOverlay({ kind: "remove", topic, pubkey });
    });
    await screen.findByText(/can come back at any time with the shared secret/);
  });

  it("leads to Entries once it has one", async () => {
    const { mock, user } = await openFamily("book circle");
    await waitFor(() => {
      expect(argsOf(mock, "kv.list")).toHaveLength(1);
    });
    expect(panel().queryByRole("button", { name: "Key-value store" })).toBeNull();
    await act(() => useSettings.getState().change({ show_entries: true }));
    panel().getByRole("button", { name: "Key-value store" });
    await act(() => useSettings.getState().change({ show_entries: false }));
    const write = written("next", familyOf(mock.world).yui, FAMILY_NOW, "chapter 9");
    arriveWrite(mock.world, "book circle", write);
    await user.click(await panel().findByRole("button", { name: "Key-value store" }));
    await screen.findByText("chapter 9");
    await user.click(header().getByRole("button", { name: "Back to the conversation" }));
    await screen.findByText("No spoilers, please.");
  });

  it("notifies of all posts until the user chooses less", async () => {
    const { mock, user } = await openFamily();
    await topics().findByText(/Chapter 9/, { ignore: false });
    await user.click(panel().getByRole("button", { name: "Notify" }));
    expect(screen.getByRole("menuitemradio", { name: "All messages" })).toBeChecked();
    await user.keyboard("{ArrowUp}{ArrowUp}{Enter}");
    await panel().findByRole("button", { name: "Silent" });
    await waitFor(() => {
      expect(mock.world.preferences.get(FAMILY)?.notify).toBe("none");
    });
  });

  it("takes a name of the user's own, and shows the original", async () => {
    const { user } = await openFamily();
    await rename(user);
    await user.keyboard("Our <b>Home</b>{Enter}");
    await header().findByRole("button", { name: "Our <b>Home</b>" });
    panel().getByText(`Original name: ${isolated("Kitamura Family")}`);
    await rename(user);
    await user.click(dialog().getByRole("button", { name: "Use the original name" }));
    await header().findByRole("button", { name: "Kitamura Family" });
    expect(panel().queryByText(/Original name/)).toBeNull();
  });

  it("says why a name is refused, and keeps it in the field", async () => {
    const { mock, user } = await openFamily();
    await rename(user);
    mock.failNext("topic.set_nickname", "disk_full");
    await user.keyboard("Ours{Enter}");
    expect(await dialog().findByRole("alert")).toHaveTextContent("Could not change the name");
    expect(dialog().getByRole("textbox")).toHaveValue("Ours");
  });

  it("invites a known person with one click", async () => {
    const { mock, user } = await openFamily("book circle");
    await user.click(panel().getByRole("button", { name: "Invite" }));
    const name = `Invite ${isolated("Grandpa")}`;
    const invite = await dialog().findByRole("button", { name });
    expect(dialog().queryByText("Yui")).toBeNull();
    mock.failNext("topic.invite_person", "disk_full");
    await user.click(invite);
    expect(await dialog().findByRole("alert")).toHaveTextContent("Could not invite");
    expect(invite).toHaveTextContent(/^Invite$/);
    await user.click(invite);
    await dialog().findByRole("button", { name: `Invited: ${isolated("Grandpa")}` });
    await user.click(invite);
    const asked = { topic: "book circle", person: familyOf(mock.world).grandpa.pubkey };
    expect(argsOf(mock, "topic.invite_person")).toEqual([asked, asked]);
  });
});

describe("a talk", () => {
  it("is a person, without roles, invites or Entries", async () => {
    const { user } = await openFamily(KEN_TALK);
    await header().findByText(/^offline since/);
    await panel().findByText(`Their own name: ${isolated("Ken Kitamura")}`);
    await panel().findByRole("button", { name: /Book Circle/ });
    expect(screen.getByRole("complementary")).not.toHaveTextContent(/owner|Invite|Key-value/);
    await user.keyboard("{Control>}i{/Control}{Alt>}2{/Alt}");
    expect(useView.getState()).toMatchObject({ overlay: null, tab: "timeline" });
  });

  it("calls nobody away who has not come yet", async () => {
    const { mock } = await openFamily(KEN_TALK);
    const topic = mock.world.topics.get(KEN_TALK);
    if (topic?.talk === undefined) throw new Error("the family has this talk");
    mock.world.topics.set(KEN_TALK, { ...topic, talk: { ...topic.talk, has_come: false } });
    mock.tell({ topic: KEN_TALK, type: "standing", standing: "in" });
    await header().findByText("Request sent");
  });

  it("renames its person everywhere", async () => {
    const { user } = await openFamily(KEN_TALK);
    await header().findByRole("button", { name: "Ken" });
    await rename(user);
    await user.keyboard("Papa{Enter}");
    await header().findByRole("button", { name: "Papa" });
    topics().getByTitle("Papa");
    await user.click(topics().getByTitle("Kitamura Family"));
    await panel().findByText("Papa");
    await screen.findByText("Papa", { selector: "article *" });
  });
});

it("calls nobody away where the node knows nothing of presence and contacts", async () => {
  const { mock } = await openFamily();
  await header().findByText(/are online/);
  connect({
    ...mock.transport,
    call: (name, args) =>
      name === "presence" || name === "contact.list"
        ? Promise.reject(new Error("unknown method"))
        : mock.transport.call(name, args),
  });
  act(() => {
    usePresence.setState(usePresence.getInitialState());
    useContacts.setState({ contacts: null });
  });
  header().getByText("Private topic", { selector: "p" });
  expect(members()).toContain("Ken Kitamura  admin");
  expect(screen.getByRole("complementary")).not.toHaveTextContent(/away|offline|online/);
});
