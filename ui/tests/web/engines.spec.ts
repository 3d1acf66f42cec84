// The tunnel in Firefox and WebKitGTK. A debugger would keep their workers alive, so nothing drives them from
// outside: a script in the page acts as the user, and reports to the host's log.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { TEST_TIMEOUT_MS } from "../../src/testing/deadline";
import { expect, test } from "./anywhere";
import { end, freePort } from "./processes";

/** Firefox ends a worker 30 s after its last event, and grants it 30 s more for open work. */
const IDLE_MS = 70_000;

/** Runs in the page. */
function user(): void {
  const { fetch } = window;
  const said = new Set<string>();
  const say = (what: string) => said.has(what) || (said.add(what) && fetch(`/said/${what}`));
  window.fetch = (address, options) => {
    if (address === "/api/events") void fetch("/said/stream");
    return fetch(address, options);
  };
  const all = <T extends HTMLElement>(selector: string) => document.querySelectorAll<T>(selector);
  setInterval(() => {
    for (const button of all("[data-own-computer], .video-start")) {
      if (!button.dataset["wasPressed"]) button.click();
      button.dataset["wasPressed"] = "yes";
    }
    for (const post of all("article .post-text")) void say(post.textContent);
    for (const it of all<HTMLImageElement>('img[src^="/picture/"]'))
      if (it.naturalWidth > 0) void say("picture");
    for (const video of all<HTMLVideoElement>("video")) {
      video.muted = true;
      if (video.currentTime > 5) void say("video");
      else if (video.currentTime > 0 && video.currentTime < 4) video.currentTime = 4;
      else video.play().catch(() => undefined);
    }
  }, 200);
}

/** Firefox asks hosts of its own at each start. They all go to a proxy that is not there. */
async function firefox(folder: string): Promise<string[]> {
  const port = await freePort();
  const preferences = Object.entries({
    "network.proxy.type": 1,
    "network.proxy.http": "127.0.0.1",
    "network.proxy.http_port": port,
    "network.proxy.ssl": "127.0.0.1",
    "network.proxy.ssl_port": port,
    "network.proxy.failover_direct": false,
    "network.proxy.allow_bypass": false,
  });
  const lines = preferences.map((pair) => `user_pref(${JSON.stringify(pair).slice(1, -1)});\n`);
  writeFileSync(join(folder, "user.js"), lines.join(""));
  return ["firefox-esr", "--headless", "--no-remote", "--profile", folder];
}

const webkit = async () => ["/usr/lib/x86_64-linux-gnu/webkit2gtk-4.1/MiniBrowser"];

for (const [name, command] of Object.entries({ Firefox: firefox, WebKitGTK: webkit })) {
  test(`${name} signs in, plays a video and stays connected @long`, async ({
    nodes,
    anywhere: { host },
  }) => {
    test.setTimeout(TEST_TIMEOUT_MS + IDLE_MS);
    const script = Buffer.from(`${String(host.files.get("theme.js"))}(${String(user)})();`);
    host.files.set("theme.js", script);
    host.publish({}, { "theme.js": script });
    const node = await nodes.start({ name: "Mika" });
    await node.json("topic", "create", "family");
    for (const file of ["../../public/icon-192.png", "media/clip.webm"]) {
      await node.json("post", "family", "--attach", join(import.meta.dirname, file), "--wait", "0");
    }
    const folder = join(node.folder, "browser");
    mkdirSync(folder);
    const [program = "", ...args] = await command(folder);
    const screen = spawn("Xvfb", ["-displayfd", "1", "-nolisten", "tcp"]);
    const DISPLAY = `:${String(await once(screen.stdout, "data")).trim()}`;
    const env = { PATH: process.env["PATH"], HOME: folder, DISPLAY, LANG: "C.UTF-8" };
    const browser = spawn(program, [...args, (await node.offer()).url], { env, stdio: "ignore" });
    try {
      const count = (what: string) =>
        host.log.filter((line) => line === `GET /said/${what}`).length;
      const said = (what: string) => expect.poll(() => count(what), what).toBeGreaterThan(0);
      await said("picture");
      await said("video");
      const streams = count("stream");
      await pause(IDLE_MS);
      await node.request("post", { topic: "family", text: "Later" });
      await said("Later");
      expect(count("stream"), "the event stream has stayed open").toBe(streams);

      await node.restart();
      await node.request("post", { topic: "family", text: "Restarted" });
      await said("Restarted");
    } finally {
      await end(browser, "SIGTERM");
      await end(screen, "SIGTERM");
    }
  });
}
