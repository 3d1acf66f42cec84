// How the unit tests run: in one time zone, and in jsdom unless they need no page.
import react from "@vitejs/plugin-react";
import { defineConfig } from "vitest/config";
import { DEADLINE_MS, TEST_TIMEOUT_MS } from "./src/testing/deadline.ts";

/** These files need no DOM, so they load neither jsdom nor React's testing library. */
const WITHOUT_DOM = ["src/domain/**/*.test.ts", "tests/unit/**/*.test.ts"];

export default defineConfig({
  plugins: [react()],
  test: {
    env: { TZ: "Asia/Tokyo" },
    css: false,
    // Each file gets a context of its own in a process that has loaded its environment already.
    // Threads would ignore `TZ`.
    pool: "vmForks",
    vmMemoryLimit: "1GB",
    maxWorkers: 2,
    silent: "passed-only",
    expect: { poll: { timeout: DEADLINE_MS } },
    testTimeout: TEST_TIMEOUT_MS,
    hookTimeout: TEST_TIMEOUT_MS,
    projects: [
      {
        extends: true,
        test: {
          name: "dom",
          environment: "jsdom",
          include: ["src/**/*.test.{ts,tsx}", "tests/unit/**/*.test.{ts,tsx}"],
          exclude: WITHOUT_DOM,
          setupFiles: ["src/testing/setup.ts"],
        },
      },
      { extends: true, test: { name: "node", environment: "node", include: WITHOUT_DOM } },
    ],
  },
});
