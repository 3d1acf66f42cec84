// What a browser calls itself towards its node, such as "Safari on iPhone". Pure.

type Device = Pick<Navigator, "userAgent" | "maxTouchPoints">;
type Names = readonly (readonly [RegExp, string])[];

/** Each also names those below it, so the first match counts. */
const BROWSERS: Names = [
  [/Edg(?:A|iOS)?\//, "Edge"],
  [/OPR\//, "Opera"],
  [/SamsungBrowser\//, "Samsung Internet"],
  [/Firefox\/|FxiOS\//, "Firefox"],
  [/Chrome\/|CriOS\//, "Chrome"],
  [/AppleWebKit\//, "Safari"],
];

const SYSTEMS: Names = [
  [/iPhone/, "iPhone"],
  [/iPad/, "iPad"],
  [/Android/, "Android"],
  [/CrOS/, "ChromeOS"],
  [/Windows/, "Windows"],
  [/Macintosh/, "Mac"],
  [/Linux/, "Linux"],
];

const nameIn = (names: Names, text: string) => names.find(([mark]) => mark.test(text))?.[1];

function systemOf({ userAgent, maxTouchPoints }: Device): string | undefined {
  const system = nameIn(SYSTEMS, userAgent);
  // An iPad says that it is a Mac.
  return system === "Mac" && maxTouchPoints > 1 ? "iPad" : system;
}

export function agentOf(device: Device & Pick<Navigator, "language">): string {
  const browser = nameIn(BROWSERS, device.userAgent) ?? "Browser";
  const system = systemOf(device);
  if (system === undefined) return browser;
  return device.language.startsWith("ja") ? `${system} の ${browser}` : `${browser} on ${system}`;
}

export const isIos = (device: Device): boolean => systemOf(device)?.startsWith("iP") === true;

/** The engine of the window on Linux, and of GNOME Web. */
export const isWebKitGtk = (device: Device): boolean =>
  systemOf(device) === "Linux" && nameIn(BROWSERS, device.userAgent) === "Safari";
