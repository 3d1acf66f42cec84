// When a key stands beside an author's name. Pure. The node says who is a stranger or a namesake.
import type { NameMark } from "../ipc/bindings";

export type KeyShown = "none" | "key" | "lookalike";

type Setting = {
  isPublic: boolean;
  /** Another author on screen has this name. */
  isNamesake: boolean;
};

export function keyShownFor(mark: NameMark, { isPublic, isNamesake }: Setting): KeyShown {
  switch (mark) {
    case "plain":
      return "none";
    case "lookalike":
      return "lookalike";
    case "stranger":
      return isPublic || isNamesake ? "key" : "none";
    case "namesake":
    case "stranger_with_namesake":
      return "key";
  }
}
