// Several tabs of one browser: the one that was used last counts in the background, and the others keep no stream.
import type { Page, Request } from "@playwright/test";
import { expect, OFTEN, test } from "./nodes";
import { openBrowserSettings, setHidden } from "./page";

/** More than the six connections that a browser has to one host. */
const TABS = 7;

for (const hasLocks of [true, false]) {
  const name = hasLocks ? "with locks" : "without locks, as by plain HTTP @long";
  test(`hidden tabs keep one stream ${name}`, async ({ page, context, nodes }) => {
    test.slow();
    if (!hasLocks) await context.addInitScript("delete Navigator.prototype.locks");
    const streams = new Map<Request, Page>();
    context.on("request", (request) => {
      if (request.url().endsWith("/api/events")) streams.set(request, request.frame().page());
    });
    context.on("requestfailed", (request) => streams.delete(request));
    const listening = () => [...streams.values()].map((tab) => context.pages().indexOf(tab));

    const [mika, ken] = await nodes.pair();
    await mika.request("topic.set_preferences", { topic: "lobby", notify: "all" });
    await mika.signIn(page);
    await openBrowserSettings(page);
    await setHidden(page, true);
    let last = page;
    for (let opened = 1; opened < TABS; opened += 1) {
      last = await context.newPage();
      await last.goto(`${mika.url}/#/settings`);
      await expect(last).toHaveTitle("Settings – kukuri");
      await setHidden(last, true);
    }
    await expect.poll(listening, OFTEN).toEqual([TABS - 1]);
    await ken.request("post", { topic: "lobby", text: "Dinner is ready" });
    await expect(last).toHaveTitle("(1) Settings – kukuri");

    // A tab that is used catches up, and leads from then on.
    await setHidden(page, false);
    await expect(page).toHaveTitle("(1) Settings – kukuri");
    await setHidden(page, true);
    await expect.poll(listening, OFTEN).toEqual([0]);
    if (!hasLocks) return;

    await page.close();
    const titles = () => Promise.all(context.pages().map((tab) => tab.title()));
    await ken.request("post", { topic: "lobby", text: "It gets cold" });
    await expect.poll(titles, OFTEN).toContain("(2) Settings – kukuri");
  });
}
