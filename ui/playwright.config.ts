// How pictures are compared, the feed and the phone are tried, and scrolling is measured: in Debian's Chromium, on
// the mock build.
import { fileURLToPath } from "node:url";
import { defineConfig } from "@playwright/test";
import { DEADLINE_MS, TEST_TIMEOUT_MS } from "./src/testing/deadline";

const PORT = 4179;
const FONTS = fileURLToPath(new URL("tests/fonts.conf", import.meta.url));
const CACHE = fileURLToPath(new URL("node_modules/.cache", import.meta.url));

export default defineConfig({
  testDir: "tests",
  outputDir: "test-results",
  workers: 1,
  retries: 0,
  reporter: "list",
  timeout: TEST_TIMEOUT_MS,
  globalTeardown: "./tests/pack.ts",
  snapshotPathTemplate: "pictures/{arg}{ext}",
  webServer: {
    command: `npx vite build --mode mock --logLevel warn && npx vite preview --mode mock --host 127.0.0.1 --port ${PORT} --strictPort`,
    url: `http://127.0.0.1:${PORT}/mock.html`,
    reuseExistingServer: false,
    timeout: TEST_TIMEOUT_MS,
  },
  use: {
    baseURL: `http://127.0.0.1:${PORT}`,
    timezoneId: "Asia/Tokyo",
    locale: "en-GB",
    contextOptions: { reducedMotion: "reduce" },
    actionTimeout: DEADLINE_MS,
    launchOptions: {
      executablePath: "/usr/bin/chromium",
      env: { ...process.env, FONTCONFIG_FILE: FONTS, XDG_CACHE_HOME: CACHE },
      args: [
        "--no-sandbox",
        "--disable-gpu",
        "--disable-quic",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--font-render-hinting=none",
        "--disable-lcd-text",
        "--force-color-profile=srgb",
      ],
    },
  },
  expect: {
    timeout: DEADLINE_MS,
    toHaveScreenshot: {
      animations: "disabled",
      // A colour may be off by what packing moves it (tests/pack.ts), and a few dots by more, as
      // between two versions of a browser: a word that changed has more dots than these.
      threshold: 0.02,
      maxDiffPixels: 64,
    },
  },
  projects: [
    // A new context for each picture would start a process of the browser and compile the page again.
    { name: "pictures", testMatch: /pictures\.spec\.ts/, use: { reuseContext: true } },
    { name: "feed", testMatch: /(feed|region)\.spec\.ts/ },
    {
      name: "phone",
      testMatch: /phone\.spec\.ts/,
      use: { viewport: { width: 390, height: 780 }, isMobile: true, hasTouch: true },
    },
    { name: "scroll", testMatch: /scroll\.spec\.ts/ },
  ],
});
