// How the unit tests run: in jsdom, in one time zone.
import react from "@vitejs/plugin-react";
import { defineConfig } from "vitest/config";
import { DEADLINE_MS, TEST_TIMEOUT_MS } from "./src/testing/deadline.ts";

export default defineConfig({
  plugins: [react()],
  test: {
    environment: "jsdom",
    include: ["src/**/*.test.{ts,tsx}", "tests/unit/**/*.test.{ts,tsx}"],
    setupFiles: ["src/testing/setup.ts"],
    env: { TZ: "Asia/Tokyo" },
    css: false,
    // Each file gets a context of its own in a process that has loaded jsdom already.
    pool: "vmForks",
    vmMemoryLimit: "1GB",
    maxWorkers: 2,
    expect: { poll: { timeout: DEADLINE_MS } },
    testTimeout: TEST_TIMEOUT_MS,
    hookTimeout: TEST_TIMEOUT_MS,
  },
});
