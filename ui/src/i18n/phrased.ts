// Marks where a Japanese sentence may break. WebKit lacks `word-break: auto-phrase`, and with
// `keep-all` it breaks at spaces only, not even after a full stop.

/** Names, paths and topics stay as they are: people copy them. */
const KEPT = "\\u2068[^\\u2069]*\\u2069|[/#][^\\s。、（）「」]*";
const AFTER_SIGN = "[。、：？！を](?=[\\p{L}\\p{N}「\\u2068])";
const AFTER_PARTICLE =
  "(?:[はがにでとのもへて]|から|ない|する|した)(?=[\\p{Script=Han}\\p{Script=Katakana}「])";
/** Classes of Unicode are slow to compile, and an English window needs none. */
const JAPANESE = /[、-ゟ：？！]/;
let places: RegExp | undefined;

/** The text with a zero-width space after each phrase. */
export function withPhraseBreaks(text: string): string {
  if (!JAPANESE.test(text)) return text;
  places ??= new RegExp(`${KEPT}|(${AFTER_SIGN}|${AFTER_PARTICLE})`, "gu");
  return text.replace(places, (all, end?: string) => (end === undefined ? all : `${end}\u200b`));
}

/** A label up to this length has room, and must not fold in a narrow row. */
const LABEL_MAX = 12;

const isNeeded: boolean =
  typeof CSS !== "undefined" && "supports" in CSS && !CSS.supports("word-break", "auto-phrase");

/** The text, with breaks if this engine finds none by itself. */
export const phrased = (text: string): string =>
  isNeeded && text.length > LABEL_MAX ? withPhraseBreaks(text) : text;
