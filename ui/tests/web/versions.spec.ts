// A page and a node of different versions. There is only one build, so a real node stands behind a false one,
// which says another `hello` and may change the answers.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer, request } from "node:http";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import type { Page } from "@playwright/test";
import { INTERFACE } from "../../src/ipc/bindings";
import { expect, test as base } from "./anywhere";
import { end, freePort, type KukuriNode, OFTEN } from "./nodes";
import { composer, heading, postTexts, storedTexts, write } from "./page";

type Front = {
  node: KukuriNode;
  hello: { interface: number; oldest: number };
  /** Changes the result of a request, or a batch of the method `events`. */
  change: (method: string, result: unknown) => unknown;
  /** Opens a link to it, and accepts that. */
  scan: (page: Page) => Promise<void>;
};

const test = base.extend<{ front: Front }>({
  front: async ({ nodes, anywhere: { host, relay } }, provide) => {
    const node = await nodes.start({ name: "Mika", topics: ["lobby"] });
    // The page must ignore a folder in the relay's URL, as the node does.
    const relayUrl = `${relay.url}/relay/`;
    const server = createServer((asked, answer) => {
      const { url: path, method } = asked;
      if (path === "/api/hello") {
        return void answer.end(JSON.stringify({ ...front.hello, relays: [relayUrl] }));
      }
      const own = { host: `127.0.0.1:${node.port}`, "accept-encoding": "identity" };
      const headers = { ...asked.headers, ...own, origin: `http://${own.host}` };
      const call = path === "/api" ? text(asked) : null;
      const passed = request(`http://${own.host}${String(path)}`, { method, headers });
      passed.on("error", () => answer.destroy());
      passed.on("response", async (real) => {
        const { "content-length": _length, ...given } = real.headers;
        answer.writeHead(real.statusCode ?? 500, call === null ? real.headers : given);
        if (call !== null) {
          const [asked, body] = [JSON.parse(await call), JSON.parse(await text(real))];
          if ("result" in body) body.result = front.change(asked.method, body.result);
          answer.end(JSON.stringify(body));
        } else if (path === "/api/events") {
          // A node gives a browser only eight streams.
          asked.socket.on("end", () => passed.destroy()).on("close", () => passed.destroy());
          const changed = (json: string) =>
            JSON.stringify(front.change("events", JSON.parse(json)));
          createInterface({ input: real })
            .on("line", (line) => answer.write(`${line.replace(/\{.*/, changed)}\n`))
            .on("error", () => answer.destroy());
        } else real.pipe(answer);
      });
      if (call === null) asked.pipe(passed);
      else void call.then((body) => passed.end(body));
    });
    const port = await freePort();
    await once(server.listen(port, "127.0.0.1"), "listening");
    const program = join(dirname(process.env["KUKURI_PROGRAM"] ?? ""), "false-node");
    const child = spawn(program, [relay.url, String(port)]);
    const [id] = (await once(createInterface({ input: child.stdout }), "line")) as [string];
    const front: Front = {
      node,
      hello: { interface: INTERFACE, oldest: INTERFACE },
      change: (_method, result) => result,
      scan: async (page) => {
        const offer = await node.request("web.add", { name: null, reach: "machine", asks: false });
        const code = new URL(offer.url).hash.slice(1);
        await page.goto(`${host.url}/#node=${id}&${code}&relay=${relayUrl}`);
        await page.click("[data-own-computer]");
      },
    };
    await provide(front);
    await end(child, "SIGKILL");
    server.close().closeAllConnections();
  },
});

const NEXT = INTERFACE + 1;
const notice = (page: Page) => page.locator(".node-notice");
const buildOf = (page: Page) => page.locator("html").getAttribute("data-build");

/** Comes back to the page, which then looks for a new version. */
const comeBack = (page: Page) =>
  page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));

/** Gives each object a field, and each batch an event, that today's page does not know. */
function withNews(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withNews);
  if (typeof value !== "object" || value === null) return value;
  const fields = Object.entries(value).map(([name, part]) => [name, withNews(part)]);
  const { events, ...all } = Object.fromEntries([...fields, ["colour", { of: "tomorrow" }]]);
  if (!Array.isArray(events)) return events === undefined ? all : { ...all, events };
  const topics = [{ topic: null, topic_id: null, changed: "polls" }, ...events];
  return { ...all, events: [...topics.map((one) => ({ ...one, type: "poll" })), ...events] };
}

test("a phone goes on when the node is upgraded and the host is not @long", async ({
  page,
  front,
  anywhere,
}) => {
  const errors: Error[] = [];
  page.on("pageerror", (error) => errors.push(error));
  await front.scan(page);
  await write(page, "Before");
  await expect(postTexts(page)).toHaveCount(1);

  front.hello.interface = NEXT;
  front.change = (_method, result) => withNews(result);
  anywhere.relay.cut();
  await page.reload();
  await write(page, "After");
  await expect(postTexts(page)).toHaveCount(2);
  await front.node.request("post", { topic: "lobby", text: "From the computer" });
  await expect(postTexts(page)).toHaveText(["Before", "After", "From the computer"]);
  expect(errors).toEqual([]);
});

test("a host that is ahead waits for the node @long", async ({
  page,
  browser,
  front,
  anywhere,
}) => {
  await front.scan(page);
  await composer(page).fill("A draft");
  const version = anywhere.host.publish({ interface: NEXT });
  const declined = page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update();
    const next = registration.installing;
    if (next !== null) await new Promise((changed) => (next.onstatechange = changed));
    return next?.state ?? "redundant";
  });
  expect(await declined).toBe("redundant");
  await page.reload();
  await expect(composer(page)).toHaveValue("A draft");
  expect(await buildOf(page)).toBeNull();

  const newPhone = await browser.newPage();
  await front.scan(newPhone);
  await expect(heading(newPhone)).toHaveText("Update kukuri on the computer");
  front.hello.interface = NEXT;
  await newPhone.getByRole("button", { name: "Try again" }).click();
  await expect(composer(newPhone)).toBeVisible();
  await newPhone.close();

  const hello = () =>
    page.evaluate(async () =>
      (await caches.open("kukuri-node")).matchAll().then(([it]) => it?.text()),
    );
  await page.evaluate(() => window.dispatchEvent(new Event("online")));
  await expect.poll(hello, OFTEN).toContain(`"interface":${NEXT}`);
  await comeBack(page);
  await page.getByRole("button", { name: "Reload" }).click();
  await expect(page.locator("html")).toHaveAttribute("data-build", version);
  await expect(composer(page)).toHaveValue("A draft");
});

test("a page that is too old keeps its session and its outbox @long", async ({
  page,
  front,
  anywhere,
}) => {
  await front.scan(page);
  await write(page, "Before");
  await expect(postTexts(page)).toHaveCount(1);
  front.hello = { interface: NEXT, oldest: NEXT };
  await page.evaluate(() => window.dispatchEvent(new Event("online")));
  await expect(notice(page)).toContainText("kukuri web site");
  await write(page, "Meanwhile");
  await page.reload();
  await expect(notice(page)).toContainText("kukuri web site");
  await expect(postTexts(page)).toHaveText(["Before"]);
  expect(await storedTexts(front.node)).toEqual(["Before"]);

  const version = anywhere.host.publish({ interface: NEXT });
  await notice(page).getByRole("button", { name: "Try now" }).click();
  await expect(page.locator("html")).toHaveAttribute("data-build", version);
  await expect(postTexts(page)).toHaveText(["Before", "Meanwhile"]);
});

test("the page follows no address of a node @long", async ({ page, front, anywhere: { host } }) => {
  const file = join(import.meta.dirname, "../../package.json");
  await front.node.json("post", "lobby", "--attach", file, "--wait", "0");
  await front.scan(page);
  for (const address of [`${host.url}/elsewhere`, "javascript:document.write('elsewhere')"]) {
    front.change = (method, result) => (method === "download" ? address : result);
    await page.getByRole("button", { name: /^Save.*package/ }).click();
    await expect(page.locator(".toast")).toContainText("Could not");
    await page.reload();
  }
  expect(host.log.join()).not.toContain("elsewhere");
});
