// The page on a static host meets nodes of other versions, and `INTERFACE` says which of them serve it.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { INTERFACE } from "../../src/ipc/bindings";

/** The number, and the hash of the bindings for which it was last considered. */
const CONSIDERED = { interface: 1, bindings: "d68f76a182a95237" };

const ADVICE =
  "The bindings have changed. Pages of earlier releases must go on working, so only add to them. " +
  "If the page needs something that a released node of this number lacks, raise INTERFACE in " +
  "crates/web/src/lib.rs. Then update CONSIDERED";

it("the number of the interface was considered for these bindings", () => {
  const file = readFileSync(join(import.meta.dirname, "../../src/ipc/bindings.ts"), "utf8");
  const types = file.replace(/\/\*.*?\*\/|^\/\/[^\n]*|\s/gms, "");
  const bindings = createHash("sha256").update(types).digest("hex").slice(0, 16);
  expect({ interface: INTERFACE, bindings }, ADVICE).toEqual(CONSIDERED);
});
