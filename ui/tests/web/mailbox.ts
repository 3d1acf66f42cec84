// A real Nostr relay on the loopback, and two people who can use it as their mailbox.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import {
  end,
  expect,
  freePort,
  isListening,
  type KukuriNode,
  type Nodes,
  OFTEN,
  test as base,
} from "./nodes";

/** A Python with the packages of the relay. `cargo xtask ci web` installs one. */
const PYTHON = process.env["NOSTR_RELAY_PYTHON"] ?? "";
const SCRIPT = join(import.meta.dirname, "../../../tools/harness/mailbox_relay.py");

export const topic = "family";

/** With the fixture `server`: the URL of a relay. */
export const test = base.extend<{ server: string }>({
  server: async ({}, provide) => {
    if (!PYTHON) throw new Error("Set NOSTR_RELAY_PYTHON to a Python that runs mailbox_relay.py.");
    const port = await freePort();
    const folder = mkdtempSync(join(tmpdir(), "kukuri-mailbox-"));
    const args = [SCRIPT, "nostr-sdk", String(port), folder, "--until-eof"];
    const relay = spawn(PYTHON, args, { stdio: ["pipe", "ignore", "inherit"] });
    await once(relay, "spawn");
    await expect.poll(() => isListening(port), OFTEN).toBe(true);
    await provide(`ws://127.0.0.1:${port}`);
    await end(relay, "SIGKILL");
    rmSync(folder, { recursive: true, force: true });
  },
});

export const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

export const viewAt = async (node: KukuriNode) =>
  (await node.request("topic.list", {})).find((one) => one.name === topic);

/** Nodes with these settings know no server but this one. */
export const settingsFor = (server: string) => ({
  // The mode `lan` dials no relay.
  "network.mode": "serverless",
  "discovery.dht.enabled": "false",
  "mailbox.suggested": server,
  "mailbox.allow": server,
});

/** Mika and Ken in a private topic. */
export async function family(
  nodes: Nodes,
  server: string,
  settings: Record<string, string> = {},
): Promise<[KukuriNode, KukuriNode]> {
  const [mika, ken] = await nodes.pair({ ...settingsFor(server), ...settings });
  await mika.request("topic.create", { name: topic });
  const { ticket } = await mika.request("topic.invite", { topic, once: true });
  await ken.request("topic.accept", { ticket });
  await expect.poll(() => viewAt(ken), OFTEN).toMatchObject({ standing: "in" });
  return [mika, ken];
}

export async function open(node: KukuriNode, page: Page): Promise<void> {
  await node.signIn(page);
  await page.locator(".list-scroll .row", { hasText: topic }).click();
}
