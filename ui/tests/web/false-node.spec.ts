// The worker against a node that answers whatever it likes. `false-node` hands its streams to a server here.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { dirname, join } from "node:path";
import { gzipSync } from "node:zlib";
import type { Page } from "@playwright/test";
import { expect, test as base } from "./anywhere";
import { OFTEN } from "./nodes";
import { awaitWorker } from "./page";
import { end, freePort } from "./processes";

type FalseNode = {
  id: string;
  /** The head of each request but `hello`. */
  requests: string[];
  /** Gives the bytes of an answer. */
  answer: (head: string) => Buffer | string | Promise<Buffer | string>;
};

const SCRIPT = "<script>localStorage.stolen = 1</script>";

const http = (status: string, headers: string[], body: Buffer | string = "") =>
  Buffer.concat([
    Buffer.from(
      [`HTTP/1.1 ${status}`, ...headers, `Content-Length: ${Buffer.byteLength(body)}`, "", ""].join(
        "\r\n",
      ),
    ),
    Buffer.from(body),
  ]);

/** The piece that a request asks for, of a file of this size. */
function piece(head: string, size: number, headers: string[] = []): Buffer {
  const [from = 0, to = 0] = /^Range: bytes=(\d+)-(\d+)/m.exec(head)?.slice(1).map(Number) ?? [];
  const last = Math.min(to, size - 1);
  const bytes = Buffer.alloc(last - from + 1).map((_, at) => (from + at) % 251);
  return http(
    "206 Partial",
    [`Content-Range: bytes ${from}-${last}/${size}`, ...headers],
    Buffer.from(bytes),
  );
}

const test = base.extend<{ node: FalseNode }>({
  node: async ({ page, anywhere: { host, relay } }, provide) => {
    const node: FalseNode = { id: "", requests: [], answer: () => "" };
    const hello = JSON.stringify({ interface: 1000, oldest: 0, relays: [relay.url] });
    const server = createServer((socket) => {
      socket.on("error", () => undefined);
      socket.once("data", async (bytes) => {
        const head = String(bytes);
        if (head.startsWith("GET /api/hello")) return socket.end(http("200 OK", [], hello));
        node.requests.push(head);
        socket.end(await node.answer(head));
      });
    });
    const port = await freePort();
    await once(server.listen(port, "127.0.0.1"), "listening");
    const program = join(dirname(process.env["KUKURI_PROGRAM"] ?? ""), "false-node");
    const child = spawn(program, [relay.url, String(port)]);
    node.id = String(await once(child.stdout, "data")).trim();

    await page.goto(host.url);
    await page.waitForSelector("meta[name=kukuri-tunnel]", { state: "attached" });
    await awaitWorker(page);
    const choice = { method: "PUT", body: JSON.stringify({ relays: [relay.url] }) };
    expect(await ask(page, node, "/tunnel", choice)).toMatchObject({ status: 200 });
    await provide(node);
    await end(child, "SIGKILL");
    server.close();
  },
});

/** The options of `fetch` that can be handed into the page. */
type Asking = Omit<RequestInit, "body" | "signal"> & { body?: string };

/** What the page gets. The body is null if it fails. */
const ask = (page: Page, { id }: { id: string }, path: string, options: Asking = {}) =>
  page.evaluate(
    async ([address, options]) => {
      const answer = await fetch(address, options);
      const bytes = await answer.arrayBuffer().catch(() => null);
      const body =
        bytes && Array.from(new Uint8Array(bytes), (it) => String.fromCharCode(it)).join("");
      return { status: answer.status, headers: Object.fromEntries(answer.headers), body };
    },
    [`${path}?node=${id}`, options] as const,
  );

test("a false node chooses no header, and no type that runs @long", async ({ page, node }) => {
  for (const [path, claimed, type] of [
    ["/api", "text/html", "application/json"],
    ["/api/events", "text/javascript", "text/event-stream"],
    ["/picture/a/b/1", "image/svg+xml", "application/octet-stream"],
    ["/picture/a/b/1", "image/png, text/html", "application/octet-stream"],
    ["/picture/a/b/1", "image/png", "image/png"],
    ["/download/1", "text/javascript", "application/octet-stream"],
    ["/download/1", "video/mp4", "video/mp4"],
  ] as const) {
    const wishes = ["Refresh: 0", "Kukuri-Failure: other_node", "Content-Security-Policy: x"];
    const headers = [`Content-Type: ${claimed}`, "Content-Disposition: inline", ...wishes];
    node.answer = (head) =>
      head.includes("Range") ? piece(head, 9, headers) : http("200 OK", headers, SCRIPT);
    const answer = await ask(page, node, path);
    expect(answer.headers, path).toMatchObject({
      "content-type": type,
      "content-security-policy": expect.stringMatching(/^default-src 'none';.* sandbox$/),
      "x-content-type-options": "nosniff",
    });
    expect(JSON.stringify(answer.headers)).not.toMatch(/refresh|failure|inline/);
  }

  // The worker takes the app's scripts from its build, whatever a node would say.
  node.requests.length = 0;
  for (const path of ["/theme.js", "/", "/sw.js", "/assets/x.js"]) await ask(page, node, path);
  expect(node.requests).toEqual([]);
});

test("a false node's wrong answers count as none @long", async ({ page, node }) => {
  const bomb = gzipSync(Buffer.alloc(100_000_000));
  for (const [what, answer] of Object.entries({
    "a redirect": http("302 Found", ["Location: /theme.js"]),
    "no HTTP": SCRIPT,
    "a long header": http("200 OK", [`X: ${"x".repeat(100_000)}`]),
    "many headers": http("200 OK", Array<string>(1000).fill("X: x")),
    "a short body": http("200 OK", [], "12345").subarray(0, -1),
    "no last chunk": "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nx\r\n",
    "a bomb": http("200 OK", ["Content-Encoding: gzip"], bomb),
  })) {
    node.answer = () => answer;
    const none = { status: 503, headers: { "kukuri-failure": "no_answer" }, body: "" };
    expect(await ask(page, node, "/api"), what).toMatchObject(none);
  }

  node.answer = () =>
    http("200 OK", ["Content-Encoding: gzip", "Set-Cookie: a=b; Path=/"], gzipSync("{}"));
  expect(await ask(page, node, "/api")).toMatchObject({ status: 200, body: "{}" });
  node.answer = () => http("200 OK", ["Set-Cookie: a=c\rX: 1"]);
  await ask(page, node, "/api");
  await ask(page, node, "/api", { headers: { "Kukuri-Token": "t", Authorization: "Basic x" } });
  expect(node.requests.at(-1)).toMatch(/\r\nKukuri-Token: t\r\n.*\r\nCookie: a=b\r\n/s);
  expect(node.requests.at(-1)).not.toContain("Basic");
});

test("a false node's page is only saved, and gets no token @long", async ({ page, node }) => {
  const name = encodeURIComponent("../a\r\n\u202egnp.html");
  const headers = [
    "Content-Type: text/html",
    `Content-Disposition: inline; filename*=UTF-8''${name}`,
  ];
  node.answer = (head) => piece(head, 100, headers);
  const navigate = (path: string) =>
    page.evaluate((to) => location.assign(to), `${path}?node=${node.id}`);
  const started = page.waitForEvent("download");
  await navigate("/download/1");
  expect((await started).suggestedFilename()).toMatch(/^[._]*a___gnp\.html$/);
  expect(node.requests.join()).not.toMatch(/token/i);

  node.requests.length = 0;
  for (const path of ["/api", "/api/events", "/picture/a/b/1", "/download/1/2"]) {
    const other = await page.context().newPage();
    expect((await other.goto(new URL(`${path}?node=${node.id}`, page.url()).href))?.status()).toBe(
      404,
    );
  }
  const refused = await ask(page, { id: "0".repeat(64) }, "/api");
  expect(refused.headers["kukuri-failure"]).toBe("other_node");
  expect(node.requests).toEqual([]);
});

test("a range is exact, or fails @long", async ({ page, node }) => {
  const size = 200_000;
  node.answer = (head) => piece(head, size);
  for (const [range, start, stop] of [
    ["0-1", 0, 2],
    ["70000-", 70_000, size],
    ["100-999999", 100, size],
    ["-70000", size - 70_000, size],
  ] as const) {
    const { body, ...head } = await ask(page, node, "/download/1", {
      headers: { Range: `bytes=${range}` },
    });
    const headers = { "content-range": `bytes ${start}-${stop - 1}/${size}` };
    expect(head).toMatchObject({ status: 206, headers });
    const bytes = Buffer.alloc(stop - start).map((_, at) => (start + at) % 251);
    expect(Buffer.from(body ?? "", "latin1").equals(bytes), range).toBe(true);
  }
  node.answer = () => piece("Range: bytes=0-63487", size);
  expect(await ask(page, node, "/download/1")).toMatchObject({ status: 200, body: null });
  node.answer = (head) =>
    http(head.includes("Range") ? "416 No" : "200 OK", ["Content-Range: bytes */0"]);
  expect(await ask(page, node, "/download/1"), "an empty file").toMatchObject({
    status: 200,
    body: "",
  });
});

test("three pictures move at once on a quick line, and an unread file stops moving @long", async ({
  page,
  node,
}) => {
  const held: (() => void)[] = [];
  const picture = () => new Promise<Buffer>((give) => held.push(() => give(http("200 OK", []))));
  // Only a quick picture shows that the line has room for more than one.
  node.answer = () => http("200 OK", []);
  await ask(page, node, "/picture/a/b/0");
  node.answer = (head) => (head.includes("/picture/") ? picture() : piece(head, 1e12));
  const pictures = Promise.all([1, 2, 3, 4].map((n) => ask(page, node, `/picture/a/b/${n}`)));
  await expect.poll(() => held.length, OFTEN).toBe(3);
  await ask(page, node, "/download/1", { headers: { Range: "bytes=0-1" } });
  expect(held).toHaveLength(3);
  for (const release of held) release();
  await expect.poll(() => held.length, OFTEN).toBe(4);
  held[3]?.();
  await pictures;

  const address = `/download/1?node=${node.id}`;
  await page.evaluate(
    async (it) => void Object.assign(window, { unread: await fetch(it) }),
    address,
  );
  let before = -1;
  const isStill = () => before === (before = node.requests.length);
  await expect.poll(isStill, { intervals: [1000] }).toBe(true);
  expect(before).toBeLessThan(200);
});
