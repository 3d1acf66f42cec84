// Notifications while the page is in the background or closed: from the switch in the settings to the click.
import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import type { Page, Worker } from "@playwright/test";
import { expect, freePort, type KukuriNode, OFTEN, test as base } from "./nodes";
import { awaitWorker, openLobby, setHidden } from "./page";
import { deliver, PushService } from "./push-service";

const test = base.extend<{ service: PushService }>({
  service: async ({ context }, provide) => {
    const service = await PushService.start(context);
    await provide(service);
    service.close();
  },
});

const browserOf = async (node: KukuriNode) => (await node.request("web.list", {})).browsers[0];
const pushSwitch = (page: Page) => page.getByRole("switch", { name: /while this page is closed/ });

async function openSettings(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Settings" }).click();
  await page.getByRole("button", { name: "Notifications" }).click();
}

const shownOn = (page: Page) =>
  page.evaluate(async () => {
    const all = await (await navigator.serviceWorker.ready).getNotifications();
    return all.map(({ title, body }) => [title, body]);
  });

/** The notifications' second lines, once the page has shown one. An earlier look might make Chromium drop it. */
const bodiesShown = async (page: Page) =>
  (await page.evaluate(() => "hasShown" in window))
    ? (await shownOn(page)).map(([, body]) => body)
    : [];

const tap = (worker: Worker) =>
  worker.evaluate(`registration.getNotifications().then(
    ([notification]) => dispatchEvent(new NotificationEvent("notificationclick", { notification })))`);

async function subscribe(page: Page, node: KukuriNode, origin?: string): Promise<void> {
  await page.context().grantPermissions(["notifications"]);
  await node.request("topic.set_preferences", { topic: "lobby", notify: "all" });
  await node.signIn(page, origin === undefined ? {} : { origin });
  await awaitWorker(page);
  await openSettings(page);
  await pushSwitch(page).click();
  await expect.poll(() => browserOf(node), OFTEN).toMatchObject({ has_push: true });
}

test("an answer notifies a closed page, and a click opens it @both", async ({
  page,
  context,
  nodes,
  service,
}) => {
  await context.grantPermissions(["notifications"]);
  const [mika, ken] = await nodes.pair({ "web.push_to_loopback": "true" });
  const question = await mika.request("post", { topic: "lobby", text: "Who comes?" });
  await mika.signIn(page);
  await awaitWorker(page);
  await openSettings(page);
  await expect(pushSwitch(page)).toHaveAccessibleDescription(/learns when a message came/);
  expect(service.serverKey, "nothing subscribes unasked").toBeNull();
  await pushSwitch(page).click();
  await expect.poll(() => browserOf(mika), OFTEN).toMatchObject({ has_push: true });
  await expect(page.getByRole("switch", { name: /text/i })).not.toBeChecked();

  // A file of the same origin runs no app, and keeps the worker within reach of the test.
  await page.goto(`${mika.url}/icon-192.png`);
  await expect.poll(() => browserOf(mika), OFTEN).toMatchObject({ is_online: false });
  const reply_to = question.event.id;
  const atKens = () => ken.request("read", { topic: "lobby", limit: 1 });
  await expect.poll(atKens, OFTEN).toMatchObject({ posts: [{ event: { id: reply_to } }] });
  await ken.request("post", { topic: "lobby", text: "I do, by train", reply_to });
  await expect.poll(() => service.messages(), OFTEN).toHaveLength(1);
  const [message] = service.messages();
  expect(message?.authorization).toContain(`k=${String(service.serverKey)}`);
  expect(message?.text).not.toContain("by train");

  const worker = context.serviceWorkers()[0] ?? (await context.waitForEvent("serviceworker"));
  await deliver(page, worker, message?.text ?? "");
  const shown = () => shownOn(page);
  const stranger: unknown = expect.stringMatching(/^Stranger: Ken …\w{4}$/);
  expect(await shown()).toEqual([[stranger, "wrote to you in lobby"]]);

  // Only a real click may open a window, so the app is open already, on another screen.
  await page.goto(`${mika.url}/#/inbox`);
  await expect(page.locator(".inbox-item")).toBeVisible();
  await tap(worker);
  await expect(page.locator(".post-found .post-text")).toHaveText("I do, by train");
  await expect.poll(shown, OFTEN).toEqual([]);

  await openSettings(page);
  await expect(pushSwitch(page)).toBeChecked();
  service.status = 403;
  await page.getByRole("button", { name: "Send a test" }).click();
  await expect(page.getByRole("alert")).toContainText("403 Forbidden");
  service.status = 201;
  await page.getByRole("button", { name: "Send a test" }).click();
  await expect(page.getByText("took the last one")).toBeVisible();
  expect(service.messages().at(-1)?.text).toContain("This is a test");

  await pushSwitch(page).click();
  await expect.poll(() => service.serverKey, OFTEN).toBeNull();
  await expect.poll(() => browserOf(mika), OFTEN).toMatchObject({ has_push: false });
});

/** Hides a tab, and waits until the node knows that the tab takes notifications. */
async function leaveForBackground(page: Page): Promise<void> {
  const isTaking = (body: string | null) => body?.includes("take_notices") === true;
  const taken = page.waitForResponse((it) => isTaking(it.request().postData()));
  await page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    const show = registration.showNotification.bind(registration);
    registration.showNotification = async (...args) => {
      await show(...args);
      Object.assign(window, { hasShown: true });
    };
  });
  await setHidden(page, true);
  await taken;
}

test("a tab in the background notifies without a push service @both", async ({
  page,
  context,
  nodes,
  service,
}) => {
  await context.grantPermissions(["notifications"]);
  const [mika, ken] = await nodes.pair();
  const question = await mika.request("post", { topic: "lobby", text: "Who comes?" });
  await mika.signIn(page);
  await awaitWorker(page);
  await openSettings(page);
  await page.getByRole("switch", { name: /in the background/ }).click();
  await page.getByRole("switch", { name: /text/i }).click();
  await leaveForBackground(page);

  // A public topic notifies only of what is meant for the user.
  const reply_to = question.event.id;
  const atKens = () => ken.request("read", { topic: "lobby", limit: 1 });
  await expect.poll(atKens, OFTEN).toMatchObject({ posts: [{ event: { id: reply_to } }] });
  await ken.request("post", { topic: "lobby", text: "Nice weather" });
  const { event } = await ken.request("post", { topic: "lobby", text: "I do", reply_to });
  await expect(page).toHaveTitle(/^\(1\) /);
  await expect.poll(() => bodiesShown(page), OFTEN).toEqual(["I do"]);
  expect(service.serverKey).toBeNull();

  await mika.request("mark_read", { topic: "lobby", up_to: event.id });
  await expect(page).toHaveTitle("Settings – kukuri");
  await expect.poll(() => shownOn(page), OFTEN).toEqual([]);
});

test("a message is pushed only if the tab in the background does not answer @long", async ({
  page,
  nodes,
  service,
}) => {
  const [mika, ken] = await nodes.pair({ "web.push_to_loopback": "true" });
  await subscribe(page, mika);
  await expect(page.getByRole("button", { name: "Send a test" })).toBeVisible();
  await leaveForBackground(page);
  await ken.request("post", { topic: "lobby", text: "awake" });
  await expect.poll(() => bodiesShown(page), OFTEN).toEqual(["wrote in lobby"]);

  // Like a phone, this stops the page without telling it, and leaves its stream open.
  const tools = await page.context().newCDPSession(page);
  await tools.send("Debugger.enable");
  await tools.send("Debugger.pause");
  const { event } = await ken.request("post", { topic: "lobby", text: "frozen" });
  await expect.poll(() => service.messages(), { ...OFTEN, timeout: 25_000 }).toHaveLength(1);
  const message: unknown = JSON.parse(service.messages()[0]?.text ?? "");
  expect(message).toMatchObject({ post: event.id, body: "wrote in lobby" });

  const taken = page.waitForResponse((it) => /take_notices/.test(it.request().postData() ?? ""));
  await tools.send("Debugger.disable");
  expect(await (await taken).json()).toEqual({ result: [] });
});

test("an open page closes the notification of a post that was read elsewhere @long", async ({
  page,
  context,
  nodes,
}) => {
  await context.grantPermissions(["notifications"]);
  const [mika, ken] = await nodes.pair();
  await mika.signIn(page);
  await awaitWorker(page);
  await openSettings(page);
  const ids = [];
  for (const text of ["@Mika first", "@Mika second"]) {
    ids.push((await ken.request("post", { topic: "lobby", text })).event.id);
  }
  await expect(page).toHaveTitle(/^\(2\) /);
  // The worker shows them like this after a push. The node then sends an open page no withdrawal.
  const topic = (await mika.request("topic.list", {}))[0]?.id;
  await page.evaluate(
    async (all) => {
      const registration = await navigator.serviceWorker.ready;
      for (const data of all) await registration.showNotification("Ken", { body: data.post, data });
    },
    ids.map((post) => ({ topic, post })),
  );
  await expect.poll(() => shownOn(page), OFTEN).toHaveLength(2);
  await mika.request("mark_read", { topic: "lobby", up_to: ids[0] });
  await expect.poll(() => shownOn(page), OFTEN).toEqual([["Ken", ids[1]]]);
});

test("a browser that blocks notifications says so @long", async ({
  page,
  context,
  nodes,
  service,
}) => {
  // Each permission that is not granted is then denied.
  await context.grantPermissions([]);
  const node = await openLobby(page, nodes);
  await openSettings(page);
  await expect(page.getByText("This browser blocks notifications")).toBeVisible();
  await expect(pushSwitch(page)).toBeDisabled();
  expect(service.serverKey).toBeNull();
  expect(await browserOf(node)).toMatchObject({ has_push: false });
});

test("@long a notification follows its post, and a tap outlasts the page's start", async ({
  page,
  context,
  nodes,
  service,
}) => {
  const [mika, ken] = await nodes.pair({ "web.push_to_loopback": "true" });
  await subscribe(page, mika);
  const worker = context.serviceWorkers()[0] ?? (await context.waitForEvent("serviceworker"));
  const leave = async () => {
    await page.goto(`${mika.url}/icon-192.png`);
    await expect.poll(() => browserOf(mika), OFTEN).toMatchObject({ is_online: false });
  };
  let count = 0;
  const deliverNext = async () => {
    await expect.poll(() => service.messages().length, OFTEN).toBeGreaterThan(count);
    await deliver(page, worker, service.messages()[count++]?.text ?? "");
  };
  const post = async (text: string) => {
    const { event } = await ken.request("post", { topic: "lobby", text });
    await deliverNext();
    return event.id;
  };
  const bodies = async () => (await shownOn(page)).map(([, body]) => body);
  await leave();
  const [first, second] = [await post("first"), await post("second")];
  await ken.request("delete", { topic: "lobby", id: second });
  await deliverNext();
  const targets = `registration.getNotifications().then((all) => all.map((it) => [it.data.post, it.silent]))`;
  expect(await worker.evaluate(targets)).toEqual([[first, true]]);
  // Also after the user has swiped it away, a push message leaves something visible.
  await worker.evaluate(`registration.getNotifications().then(([it]) => it.close())`);
  await expect.poll(bodies, OFTEN).toEqual([]);
  await ken.request("delete", { topic: "lobby", id: first });
  await deliverNext();
  expect(await bodies()).toEqual(["A message was deleted."]);

  // No app runs to hear of the tap, and the one that starts has no address.
  await post("third");
  await expect.poll(bodies, OFTEN).toEqual(["wrote in lobby"]);
  await tap(worker);
  await expect.poll(() => page.evaluate(() => caches.has("kukuri-tapped")), OFTEN).toBe(true);
  await page.goto(`${mika.url}/#/settings`);
  await expect(page.locator(".post-found .post-text")).toHaveText("third");

  await leave();
  await post("fourth");
  expect(await bodies()).toEqual(["wrote in lobby"]);
  await page.goto(mika.url + (await mika.pathOf("lobby")));
  await expect.poll(bodies, OFTEN).toEqual([]);
});

test("@long a page that falls silent behind a proxy is sent only what it has not seen", async ({
  page,
  nodes,
  service,
}) => {
  test.setTimeout(150_000);
  const [mika, ken] = await nodes.pair({ "web.push_to_loopback": "true" });
  // Like any proxy, it keeps the node's side open when the phone is gone.
  let isCut = false;
  const sockets: Socket[] = [];
  const proxy = createServer((phone) => {
    const node = connect(mika.port, "127.0.0.1");
    for (const [from, to] of [
      [phone, node],
      [node, phone],
    ] as const) {
      sockets.push(from);
      from.on("data", (bytes) => isCut || to.write(bytes));
      from.on("close", () => isCut || to.end());
      from.on("error", () => undefined);
    }
  });
  const port = await freePort();
  await once(proxy.listen(port, "127.0.0.1"), "listening");
  try {
    await subscribe(page, mika, `http://127.0.0.1:${port}`);
    await ken.request("post", { topic: "lobby", text: "seen" });
    // More than 30 s pass with these.
    for (let confirmations = 0; confirmations < 5; confirmations += 1) {
      const isConfirmation = (body: string | null) => body?.includes("confirm_events") === true;
      await page.waitForResponse((it) => isConfirmation(it.request().postData()), {
        timeout: 30_000,
      });
    }
    expect(service.messages()).toEqual([]);

    isCut = true;
    const { event } = await ken.request("post", { topic: "lobby", text: "unseen" });
    await expect.poll(() => service.messages(), { ...OFTEN, timeout: 45_000 }).toHaveLength(1);
    const message: unknown = JSON.parse(service.messages()[0]?.text ?? "");
    expect(message).toMatchObject({ post: event.id, body: "wrote in lobby" });
  } finally {
    proxy.close();
    for (const socket of sockets) socket.destroy();
  }
});
