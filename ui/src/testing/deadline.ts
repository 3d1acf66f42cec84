// The one deadline of tests. It turns a hang into a failure, and says nothing about speed.

const scale = Number(process.env["KUKURI_TEST_TIME_SCALE"] ?? "1");
if (!(scale > 0 && Number.isFinite(scale))) {
  throw new Error("KUKURI_TEST_TIME_SCALE must be a positive number such as 2");
}

/** How long a test waits for anything; the same as in Rust. */
export const DEADLINE_MS = 60_000 * scale;

/** How long a whole test may take: long enough for a wait to fail with its own message. */
export const TEST_TIMEOUT_MS = 3 * DEADLINE_MS;
