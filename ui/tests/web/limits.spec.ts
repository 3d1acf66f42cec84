// A public topic at its limit, which takes 64 MiB of entries.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "./nodes";
import { composer } from "./page";

test("a full topic warns in the page and in the terminal @long", async ({ page, nodes }) => {
  test.slow();
  const settings = { "storage.topic_bytes_max": String(1 << 20) };
  const node = await nodes.start({ name: "Mika", topics: ["lobby"], settings });
  await node.signIn(page);
  await expect(composer(page)).toBeVisible();
  const file = join(node.folder, "entries.jsonl");
  const line = (_: unknown, n: number) =>
    JSON.stringify({ key: `k${n}`, value: "x".repeat(65_000) });
  writeFileSync(file, Array.from({ length: 1_040 }, line).join("\n"));
  await node.json("kv", "import", "lobby", file);

  await expect(page.locator(".trouble")).toContainText("This topic is full");
  await page.getByRole("button", { name: "Why?" }).click();
  await expect(page.locator(".notice", { hasText: "This topic is full" })).toContainText("raise");
  expect((await node.run("status")).out).toContain("#lobby: the topic is full");

  await node.stop();
  const got = await node.run("kv", "get", "lobby", "k1");
  expect(got).toMatchObject({ code: 0, err: expect.stringContaining("the topic is full") });
  node.settings["storage.topic_bytes_max"] = String(100 << 20);
  expect((await node.run("kv", "get", "lobby", "k1")).err).not.toContain("the topic is full");
});
