// A disappearing message leaves an open page, and is never in the browser's copy.
import { expect, OFTEN, test } from "./nodes";
import { composer, postTexts, storedInBrowser, write } from "./page";

const topic = "family";

test("a message with a timer leaves the page and its storage", async ({ page, nodes }) => {
  const stored = () => expect.poll(() => storedInBrowser(page), OFTEN);
  const [mika, ken] = await nodes.pair();
  await mika.request("topic.create", { name: topic });
  const { ticket } = await mika.request("topic.invite", { topic });
  await ken.request("topic.accept", { ticket });
  await ken.meet(mika, topic);
  await mika.signIn(page);
  await page.locator("nav .row", { hasText: topic }).click();

  await page.locator("main header").getByRole("button", { name: "More" }).click();
  await page.getByRole("menuitem", { name: "Disappearing messages" }).click();
  await page.getByRole("radio", { name: "1 day" }).check();
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.locator(".timer-line")).toHaveText("Disappears after 1 day");
  await composer(page).fill("The password is heron");
  expect(await storedInBrowser(page)).not.toContain("heron");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("img", { name: /^Disappears/ })).toBeVisible();

  const atKen = async () =>
    (await ken.request("topic.list", {})).find(({ name }) => name === topic);
  await expect.poll(atKen, OFTEN).toMatchObject({ posts: 1, timer: { duration_ms: 86_400_000 } });
  const id = (await atKen())?.last_post?.event.id ?? "";
  await ken.request("pin.set", { topic, id, is_pinned: true });
  await expect(page.locator(".pinned-post")).toContainText("heron");
  await ken.request("topic.set_timer", { topic, duration_ms: 0 });
  await ken.request("post", { topic, text: "Got it", reply_to: id });
  await expect(page.locator("main article .reply-quote")).toContainText("heron");
  const notice = page.getByRole("alert").filter({ hasText: /Ken.* turned off/ });
  await notice.getByRole("button").click();
  await expect(notice).toHaveCount(0);
  await write(page, "Good");
  await stored().toMatch(/content.{1,8}Good/);
  expect(await storedInBrowser(page)).not.toContain("heron");

  // The page forgets it also while its node is out of reach.
  await mika.stop();
  await page.clock.setSystemTime(Date.now() + 86_400_000);
  await expect(page.locator("body")).not.toContainText("heron");
  await expect(postTexts(page)).toHaveText(["Got it", "Good"]);
  expect(await storedInBrowser(page)).not.toContain("heron");
});
