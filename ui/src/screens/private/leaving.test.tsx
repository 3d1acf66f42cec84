// Topics that were left, and whether the members have heard of a change.
import { act, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { isolated } from "../../domain/names";
import * as ipc from "../../ipc";
import { topicId } from "../../ipc/mock";
import { OTHER_DEVICE } from "../../ipc/mock/devices";
import { FAMILY, KEN_TALK } from "../../ipc/mock/family";
import { addLeft } from "../../ipc/mock/leaving";
import { LEA } from "../../ipc/mock/people";
import { enterFirst } from "../../ipc/mock/private";
import { useDevices } from "../../stores/devices/devices";
import { useDrafts } from "../../stores/writing/drafts";
import { useLeft } from "../../stores/topics/left";
import { useUnheard } from "../../stores/private/unheard";
import { useView } from "../../stores/app/view";
import {
  answerWith,
  argsOf,
  composer,
  openApp,
  openFamily,
  postWith,
  topics,
} from "../../testing/app";

const dialog = () => within(screen.getByRole("dialog"));
const NOT_YET = "No member has received your latest change yet. Keep kukuri running.";

async function open(topic: string) {
  const app = await openApp({ hasPrivate: true });
  act(() => {
    enterFirst(app.mock.world);
    useView.getState().openTopic(topicId(topic));
  });
  const leave = async () => {
    await app.user.click(screen.getByRole("button", { name: "More" }));
    await app.user.click(screen.getByRole("menuitem", { name: "Leave this topic" }));
    const button = dialog().getByRole("button", { name: "Leave the topic" });
    await waitFor(() => {
      expect(button).toBeEnabled();
    });
    await app.user.click(button);
  };
  return { ...app, leave };
}

async function openLeft() {
  const app = await openApp({ hasPrivate: true });
  addLeft(app.mock.world);
  await act(useLeft.getState().load);
  topics()
    .getByRole("button", { name: /^Topics you left/ })
    .focus();
  await app.user.keyboard("{Enter}{ArrowDown}{Enter}");
  await screen.findByText(/second volume/);
  return app;
}

describe("a topic that was left", () => {
  it("is listed and can be read, but not written to", async () => {
    const { user, leave } = await open("kobo homelab");
    await leave();
    await screen.findByText(
      `You left ${isolated("kobo homelab")}. Another member has received the change.`,
    );
    expect(topics().queryByText("kobo homelab")).toBeNull();
    await user.click(await topics().findByRole("button", { name: /^Topics you left/ }));
    await user.click(topics().getByRole("button", { name: "kobo homelab" }));
    await screen.findByText(/spare key for the rack/);
    screen.getByText("You have left this topic. What you have read stays here.");
    expect(screen.queryByRole("textbox", { name: /Write to/ })).toBeNull();
    expect(screen.queryByRole("complementary")).toBeNull();
    expect(screen.queryByRole("button", { name: "Return as the owner" })).toBeNull();
    const post = postWith(/spare key for the rack/);
    await user.hover(post);
    expect(within(post).queryByRole("button", { name: "Reply" })).toBeNull();
    await user.pointer({ keys: "[MouseRight]", target: post });
    screen.getByRole("menuitem", { name: "Copy text" });
    expect(screen.queryByRole("menuitem", { name: /^(Reply|React|Edit|Delete)/ })).toBeNull();
  });

  it("is erased with its draft only after its owner key was named", async () => {
    const { user, mock } = await openLeft();
    useDrafts.getState().write({ topic: topicId("book club"), root: null }, "a secret");
    await user.click(screen.getByRole("button", { name: "Erase from this device" }));
    await dialog().findByText(new RegExp(`^The owner key of ${isolated("book club")} is deleted`));
    await user.keyboard("{Enter}");
    expect(argsOf(mock, "topic.erase")).toEqual([]);
    await user.click(screen.getByRole("button", { name: "Erase from this device" }));
    mock.failNext("topic.erase", "read_only");
    await user.click(dialog().getByRole("button", { name: "Erase the topic" }));
    expect(await dialog().findByRole("alert")).toHaveTextContent("Could not erase the topic");
    await user.click(dialog().getByRole("button", { name: "Erase the topic" }));
    await screen.findByText(`${isolated("book club")} is erased from this device.`);
    expect(screen.queryByRole("dialog")).toBeNull();
    expect(screen.queryByText(/second volume/)).toBeNull();
    expect(topics().queryByText("Topics you left")).toBeNull();
    expect(localStorage.getItem("kukuri.drafts")).not.toContain("a secret");
  });

  it("has no owner to speak of if it was a talk", async () => {
    const { user } = await openApp();
    const { id } = await ipc.talk(LEA.pubkey);
    await ipc.leaveTopic(id);
    await act(useLeft.getState().load);
    act(() => {
      useView.getState().openTopic(id);
    });
    await user.click(await screen.findByRole("button", { name: "Erase from this device" }));
    await waitFor(() => {
      expect(dialog().getByRole("button", { name: "Erase the topic" })).toBeEnabled();
    });
    expect(screen.queryByText(/owner/)).toBeNull();
  });

  it("takes its owner back", async () => {
    const { user } = await openLeft();
    await user.click(await screen.findByRole("button", { name: "Return as the owner" }));
    dialog().getByText(/All open invites stop working/);
    await user.click(dialog().getByRole("button", { name: "Return as the owner" }));
    await waitFor(() => {
      expect(composer()).toHaveFocus();
    });
    within(topics().getByRole("region", { name: "Private topics" })).getByText("book club");
    expect(topics().queryByText("Topics you left")).toBeNull();
  });
});

describe("a change that no member has heard of", () => {
  it("is told after a leave, until one has", async () => {
    const { user, mock, leave } = await open("北村家");
    await leave();
    await screen.findByText(
      `You left ${isolated("北村家")}. No member has received the change yet.`,
    );
    await user.click(
      await topics().findByRole("button", {
        name: /^Your change has not been delivered in .北村家/,
      }),
    );
    await screen.findByText(NOT_YET);
    await act(useDevices.getState().load);
    mock.world.unheard.set("北村家", OTHER_DEVICE.peer_id);
    act(useUnheard.getState().refresh);
    await screen.findByText(/Your device .phone. has it and passes it on/);
    mock.world.unheard.clear();
    await screen.findByText(`A member of ${isolated("北村家")} has received your change.`);
    expect(topics().queryByText(/Your change has not been delivered/)).toBeNull();
    expect(screen.queryByText(/No member has received/)).toBeNull();
  });

  it("is told as in the mailbox once it is there", async () => {
    const { user, mock, leave } = await open("北村家");
    await leave();
    await user.click(
      await topics().findByRole("button", { name: /^Your change has not been delivered/ }),
    );
    await screen.findByText(NOT_YET);
    const deposited = (await ipc.unheard()).map((view) => ({ ...view, is_in_mailbox: true }));
    answerWith(mock, { "topic.unheard": () => deposited });
    act(useUnheard.getState().refresh);
    await screen.findByText(/^Your latest change is in the mailbox/);
    expect(screen.queryByText(NOT_YET)).toBeNull();
  });

  it("is not called heard when nobody is left who could hear it", async () => {
    const { mock, leave } = await open("北村家");
    await leave();
    await topics().findByText(/Your change has not been delivered/);
    mock.world.rosters.get("北村家")?.members.splice(1);
    act(useUnheard.getState().refresh);
    await waitFor(() => {
      expect(topics().queryByText(/Your change has not been delivered/)).toBeNull();
    });
    expect(screen.queryByText(/A member of/)).toBeNull();
  });

  it("is told under the topic's title, and not for a talk", async () => {
    const { mock } = await openFamily(KEN_TALK);
    mock.world.unheard.set(KEN_TALK, null).set(FAMILY, null);
    act(useUnheard.getState().refresh);
    await topics().findByText(
      `Your change has not been delivered in ${isolated("Kitamura Family")}. Keep kukuri running.`,
    );
    expect(useUnheard.getState().topics).toHaveLength(2);
    expect(screen.queryByText(NOT_YET)).toBeNull();
    mock.world.unheard.clear();
    await screen.findByText(`A member of ${isolated("Kitamura Family")} has received your change.`);
    expect(screen.getAllByText(/A member of/)).toHaveLength(1);
  });

  it("is told beside a new invite", async () => {
    const { user, mock } = await open("北村家");
    await user.keyboard("{Control>}i{/Control}{Enter}");
    await screen.findByText(/^This device must be online when it is used/);
    mock.world.unheard.clear();
    await dialog().findByText(/^Any member who is online/);
  });

  it("is no finished removal", async () => {
    const { user, mock } = await open("kobo homelab");
    mock.world.unheard.set("kobo homelab", null);
    await user.click(await within(screen.getByRole("complementary")).findByText("Ken"));
    await user.click(screen.getByRole("menuitem", { name: /Remove/ }));
    await user.click(dialog().getByRole("button", { name: /^Remove/ }));
    await within(await screen.findByRole("dialog", { name: /^You removed/ })).findByText(NOT_YET);
    expect(dialog().queryByText(/All done/)).toBeNull();
    mock.world.unheard.clear();
    await screen.findByRole("dialog", { name: `${isolated("Ken")} is no longer a member` });
    dialog().getByText(/All done/);
  });
});
