import { expect, it } from "vitest";
import { textOfFile } from "./file-text";

it("reads a file in UTF-8, and one in UTF-16 by its byte-order mark", async () => {
  expect(await textOfFile(new Blob(["猫k"]))).toBe("猫k");
  const utf16 = new Uint8Array([0xff, 0xfe, 0x2b, 0x73, 0x6b, 0x00]);
  expect(await textOfFile(new Blob([utf16]))).toBe("猫k");
});
