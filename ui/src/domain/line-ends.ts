// A text field turns every line end into LF. Gives an edited text the line ends of the text from which it began.

const linesOf = (text: string) => text.split(/\r\n?|\n/);

/** The unchanged lines at the start and the end keep their line ends. The others get the most frequent one. */
export function withLineEndsOf(original: string, edited: string): string {
  const ends = original.match(/\r\n?|\n/g) ?? [];
  const count = (end: string) => ends.filter((one) => one === end).length;
  const usual = ["\r\n", "\r"].reduce((best, end) => (count(end) > count(best) ? end : best), "\n");
  const before = linesOf(original);
  const lines = linesOf(edited);
  const shift = before.length - lines.length;
  const first = lines.findIndex((line, at) => line !== before[at]);
  const last = lines.findLastIndex((line, at) => line !== before[at + shift]);
  const endAfter = (at: number) => {
    if (shift === 0 || first === -1 || at < first) return ends[at] ?? usual;
    return at > last ? (ends[at + shift] ?? usual) : usual;
  };
  return lines.map((line, at) => (at === lines.length - 1 ? line : line + endAfter(at))).join("");
}
