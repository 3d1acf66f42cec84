// A browser shows what its user's computer holds, so there "this device" is "your computer". A text
// that means the phone itself says "this browser".

const REMOTE: Record<string, string> = {
  "this device": "your computer",
  "This device": "Your computer",
  "Keep kukuri running.": "Keep kukuri running on your computer.",
  "kukuri running for the files": "kukuri running on your computer for the files",
  このデバイス: "パソコン",
  "kukuri は起動したまま": "パソコンの kukuri は起動したまま",
  "kukuri を起動したまま": "パソコンの kukuri を起動したまま",
};

/** Names are isolated, and stay as their owners write them. */
const PHRASES = new RegExp(
  ["\u2068[^\u2069]*\u2069", ...Object.keys(REMOTE)].join("|").replaceAll(".", "\\."),
  "g",
);

/** The text as a browser says it. */
export const remote = (text: string): string => text.replace(PHRASES, (all) => REMOTE[all] ?? all);
