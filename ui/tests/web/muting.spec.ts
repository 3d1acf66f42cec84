// A topic is muted for a while or marked as unread, and the reminder of a backup is put off.
import type { Page } from "@playwright/test";
import { expect, OFTEN, PHONE, test } from "./nodes";
import { composer, openLobby } from "./page";

const rowOf = (page: Page, topic: string) => page.locator("nav .row", { hasText: topic });
const choose = (page: Page, name: string | RegExp) => page.getByRole("menuitem", { name }).click();

test("a timed mute ends on the screen by itself @long", async ({ page, nodes }) => {
  const node = await openLobby(page, nodes);
  const row = rowOf(page, "lobby");
  const bell = row.getByRole("img", { name: "muted" });
  await row.click({ button: "right" });
  await choose(page, "Mute this topic");
  await choose(page, "Mute for 8 hours");
  const hoursLeft = async () => {
    const [chosen] = await node.request("topic.preferences", {});
    return (Date.parse(chosen?.muted_until ?? "") - Date.now()) / 3_600_000;
  };
  await expect.poll(hoursLeft, OFTEN).toBeCloseTo(8, 1);
  await expect(bell).toBeVisible();
  await page.reload();
  await expect(async () => {
    await page.keyboard.press("Escape");
    await row.click({ button: "right" });
    await expect(page.getByRole("menu")).toContainText("Muted until", { timeout: 500 });
  }).toPass();
  await page.keyboard.press("Escape");

  await node.request("topic.mute_for", { topic: "lobby", duration_ms: 1500 });
  await expect(bell).toHaveCount(0);
});

test("the open topic is marked as unread until it is opened again", async ({ page, nodes }) => {
  const node = await openLobby(page, nodes);
  const row = rowOf(page, "lobby");
  const dot = row.getByRole("img", { name: "marked as unread" });
  await page.locator("main header").getByRole("button", { name: "More" }).click();
  await choose(page, "Mark as unread");
  await expect(dot).toBeVisible();
  await expect(composer(page)).toHaveCount(0);
  await page.reload();
  await expect(dot).toBeVisible();
  await expect(composer(page)).toHaveCount(0);

  await row.click();
  await expect(dot).toHaveCount(0);
  expect((await node.request("topic.list", {}))[0]?.is_marked_unread).toBeUndefined();
  await node.run("topic", "mark-unread", "lobby");
  await expect(dot).toBeVisible();
  await row.click({ button: "right" });
  await choose(page, "Mark as read");
  await expect(dot).toHaveCount(0);
});

test.describe("on a phone", () => {
  test.use(PHONE);

  test("the backup reminder names no command, and can be put off @long", async ({
    page,
    nodes,
  }) => {
    const [mika, ken] = await nodes.pair();
    await mika.request("topic.create", { name: "family" });
    const { ticket } = await mika.request("topic.invite", { topic: "family" });
    await ken.request("topic.accept", { ticket });
    await ken.meet(mika, "family");
    await mika.signIn(page);
    const reminder = page.locator(".reminder", { hasText: "have no backup" });
    await reminder.getByRole("button", { name: "Set up backups" }).click();
    await expect(reminder).toContainText("Open kukuri on your computer");
    await expect(reminder.locator("code")).toHaveCount(0);
    await reminder.getByRole("button", { name: "Remind me in a week" }).click();
    await expect(reminder).toHaveCount(0);
  });
});
