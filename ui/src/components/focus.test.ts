import { expect, it } from "vitest";
import { shortcutKey } from "./focus";

it.each([
  ["Russian", { key: "л", code: "KeyK" }, "k"],
  ["Russian with Shift", { key: "А", code: "KeyF", shiftKey: true }, "F"],
  ["Russian", { key: "б", code: "Comma" }, ","],
  ["Thai", { key: "ี", code: "KeyU" }, "u"],
  ["Dvorak", { key: "t", code: "KeyK" }, "t"],
  ["AZERTY", { key: ",", code: "KeyM" }, ","],
  ["Turkish F", { key: "ğ", code: "KeyE" }, "ğ"],
  ["German with AltGr", { key: "µ", code: "KeyM", ctrlKey: true, altKey: true }, "µ"],
])("%s: %j stands for %s", (_layout, pressed, key) => {
  expect(shortcutKey(new KeyboardEvent("keydown", pressed))).toBe(key);
});
