// The questions and notices around an invite. `tests/web/first-day.spec.ts` has real nodes and a real server.
import { act, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it, vi } from "vitest";
import { CommandFailed } from "../../ipc";
import type { HeardView, MailboxView, TopicView } from "../../ipc/bindings";
import { topicId } from "../../ipc/mock";
import { mockError } from "../../ipc/mock/errors";
import { FAMILY, familyOf } from "../../ipc/mock/family";
import { NO_MAILBOX, PROPOSED, WORKING } from "../../ipc/mock/mailbox";
import { en } from "../../i18n/en";
import { useView } from "../../stores/app/view";
import { useUnheard } from "../../stores/private/unheard";
import {
  answerWith,
  argsOf,
  byPencil,
  changeTopic,
  composer,
  openFamily,
  topics,
} from "../../testing/app";

type App = Awaited<ReturnType<typeof openFamily>>;

const ON: MailboxView = { ...NO_MAILBOX, relays: [WORKING] };
const NO_NEWS = { admitted: [], is_in_mailbox: false, outdated: [], shut_out: [] };

const dialog = () => within(screen.getByRole("dialog"));
const main = () => screen.getByRole("main");
const press = async ({ user }: App, name: string) =>
  user.click(await screen.findByRole("button", { name }));

async function makeTopic(app: App, name: string, wantsMailbox = true): Promise<void> {
  await byPencil(app.user, "New private topic");
  await app.user.type(dialog().getByRole("textbox"), name);
  const tick = await dialog().findByRole("checkbox", { name: /Use a mailbox/, checked: true });
  dialog().getByText("one.example");
  if (!wantsMailbox) await app.user.click(tick);
  await press(app, "Make the topic");
  await waitFor(() => expect(screen.queryByRole("dialog")).toBeNull());
}

describe("a new private topic", () => {
  it("stores a no, and tries no server", async () => {
    const app = await openFamily();
    const drop = vi.fn(() => NO_MAILBOX);
    answerWith(app.mock, { "mailbox.drop": drop });
    await makeTopic(app, "kites", false);
    expect(drop.mock.calls).toEqual([[{ topic: `id:${topicId("kites")}`, relays: [] }]]);
    expect(argsOf(app.mock, "mailbox.add")).toEqual([]);
  });

  it("gets its invite only after the trial, which can be repeated", async () => {
    const app = await openFamily();
    let trial = { resolve: (_: unknown) => {}, reject: (_: unknown) => {} };
    const add = vi.fn(
      () => new Promise((resolve, reject) => (trial = { resolve, reject })) as never,
    );
    answerWith(app.mock, { "mailbox.add": add });
    await makeTopic(app, "kites");
    await press(app, "Invite somebody");
    await press(app, "Make the invite");
    dialog().getByText(/^Trying the servers/);
    trial.reject(new CommandFailed(mockError("refused", "no server works")));
    await dialog().findByText("Could not switch the mailbox on");

    await press(app, "Try again");
    await press(app, "Make the invite");
    expect(add).toHaveBeenCalledTimes(2);
    expect(argsOf(app.mock, "topic.invite")).toEqual([]);
    trial.resolve({ mailbox: ON, unfit: [] });
    await screen.findByText("Not used yet");
    const inAWeek: unknown = expect.closeTo(Date.now() + 7 * 86_400_000, -5);
    expect(argsOf(app.mock, "topic.invite")).toMatchObject([{ once: true, expires_at: inAWeek }]);
  });

  it("brings the offer to start at login, once", async () => {
    const app = await openFamily();
    const offer = () => screen.queryByRole("button", { name: "Start when you log in" });
    expect(offer()).toBeNull();
    await makeTopic(app, "kites");
    await press(app, "No, thanks");
    await makeTopic(app, "bikes");
    expect(offer()).toBeNull();
    expect(app.mock.world.settings.start_at_login).toBe(false);
  });

  it("starts kukuri at login if the user accepts that", async () => {
    const app = await openFamily();
    await makeTopic(app, "kites");
    await press(app, "Start when you log in");
    await waitFor(() => expect(app.mock.world.settings.start_at_login).toBe(true));
  });
});

it("lets a waiting guest close kukuri only when her request is in the mailbox", async () => {
  const { mock } = await openFamily();
  const { ken } = familyOf(mock.world);
  const wait = (joining: Partial<TopicView["joining"]>, mailbox: MailboxView) => {
    const usual = {
      is_kept: true,
      is_in_mailbox: false,
      is_no_longer_valid: false,
      has_expired: false,
    };
    changeTopic(mock, FAMILY, {
      standing: "waiting",
      joining: { inviter: ken, words: "a b c d e", ...usual, ...joining },
      mailbox,
    });
    return main().querySelector(".waiting [role=status]");
  };
  expect(wait({}, PROPOSED)).toHaveTextContent(/^Keep kukuri running.*Ken. is online too/);
  within(main()).getByRole("button", { name: "Use it" });
  expect(wait({ is_kept: false }, ON)).toHaveTextContent(/^Keep kukuri running.*another member/);
  expect(wait({}, ON)).toHaveTextContent(/^Keep kukuri running. The mailbox has not/);
  expect(wait({ is_in_mailbox: true }, ON)).toHaveTextContent(/^You can close this. .Ken/);
  const late = { is_in_mailbox: true, has_expired: true };
  expect(wait(late, ON)).toHaveTextContent(/^The invite has expired.*Ask .Ken. to open kukuri/);
  const refused = { is_in_mailbox: true, is_no_longer_valid: true };
  expect(wait(refused, ON)).toHaveTextContent(/^This invite is no longer valid/);
});

describe("the inviter", () => {
  it("reads of an admission once, and may close kukuri when the mailbox has every change", async () => {
    const { mock } = await openFamily();
    const tell = async (is_in_mailbox: boolean, isAllInMailbox: boolean) => {
      const admitted = [familyOf(mock.world).ken];
      changeTopic(mock, FAMILY, { invite_news: { ...NO_NEWS, admitted, is_in_mailbox } });
      const unheard: HeardView = {
        topic: FAMILY,
        topic_id: topicId(FAMILY),
        heard: false,
        has_others: true,
        own_device: null,
        is_in_mailbox: isAllInMailbox,
      };
      answerWith(mock, { "topic.unheard": () => [unheard] });
      await act(useUnheard.getState().load);
    };
    await tell(false, false);
    expect(main()).toHaveTextContent(/Ken.? has joined.Keep kukuri running/);
    expect(screen.getAllByText(/Keep kukuri running/)).toHaveLength(1);
    await tell(true, false);
    expect(main()).toHaveTextContent(/has joined.Keep kukuri running/);
    await tell(true, true);
    expect(main()).toHaveTextContent(/has joined.*you can close kukuri/);
    expect(document.body).not.toHaveTextContent(/your (latest )?change/i);

    await tell(false, false);
    act(() => useView.getState().openTopic(topicId("book circle")));
    topics().getByRole("button", { name: /Ken.* has joined .*Keep kukuri running/ });
  });

  it("dismisses the notices of outdated invites and of people who were shut out", async () => {
    const app = await openFamily();
    const { mock } = app;
    const revoke = vi.fn(() => null);
    answerWith(mock, { "topic.revoke": revoke });
    changeTopic(mock, FAMILY, { invite_news: { ...NO_NEWS, outdated: ["a1", "b2"] } });
    expect(main()).toHaveTextContent("Your unused invites no longer work");
    await press(app, "Dismiss");
    expect(revoke.mock.calls).toMatchObject([[{ invite: "a1" }], [{ invite: "b2" }]]);

    changeTopic(mock, FAMILY, {
      invite_news: { ...NO_NEWS, shut_out: [familyOf(mock.world).ken] },
    });
    expect(main()).toHaveTextContent(/Ken.? had just joined/);
    await press(app, "Dismiss");
    expect(main()).not.toHaveTextContent("had just joined");
  });

  it("is told that an expired invite still admits an earlier request", async () => {
    const app = await openFamily(FAMILY, {}, (world) => {
      const at = "2026-01-01T00:00:00Z";
      const times = { at, expires_at: at, once: true, is_closed: false, is_kept: true };
      const invite = { id: "a1", by: world.own, used_by: [], label: null, words: "a b", ...times };
      world.rosters.get(FAMILY)?.invites.push(invite);
    });
    await app.user.keyboard("{Control>}i{/Control}");
    await dialog().findByText(/still lets in somebody who accepted it in time/);
    dialog().getByRole("button", { name: "Make the invite" });
  });
});

it("offers the mailbox when a post has waited for ten seconds, unless the user has said no", async () => {
  const app = await openFamily();
  const { mock, user } = app;
  const offer = () => screen.queryByRole("region", { name: "Mailbox" });
  await user.type(composer(), "anybody there?{Enter}");
  await waitFor(() => expect(main().querySelector("[data-state=waiting]")).not.toBeNull());
  expect(offer()).toBeNull();
  const clock = vi.spyOn(Date, "now").mockReturnValue(Date.now() + 10_000);
  changeTopic(mock, FAMILY, { mailbox: NO_MAILBOX });
  await waitFor(() => expect(offer()).toHaveTextContent("one.example"));
  expect(argsOf(mock, "mailbox.add")).toEqual([]);
  for (const mailbox of [
    ON,
    { ...NO_MAILBOX, is_off: true },
    { ...NO_MAILBOX, declined: PROPOSED.proposal },
  ]) {
    changeTopic(mock, FAMILY, { mailbox });
    expect(offer()).toBeNull();
  }
  clock.mockRestore();
});

it("the checklist does not count invites that only another device may keep", () => {
  expect(en.devices.checklist.invites.open(0)).toMatch(/that another device keeps/);
});
