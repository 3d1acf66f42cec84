// The lines of a post as paragraphs, quotes, lists and code, as Markdown has them. Pure. All
// other lines stay a paragraph; no line is dropped.

export type Block =
  | { kind: "text" | "quote" | "code"; text: string }
  | { kind: "list"; isNumbered: boolean; start: number; items: string[] };

const FENCE = /^```/;
/** Without its space the sign may begin a face: `>_<`. */
const QUOTE = /^>(?: |$)(.*)$/;
const BULLET = /^[-*•] +(\S.*)$/;
const NUMBER = /^(\d{1,3})[.)] +(\S.*)$/;

/** Empty lines before and after a post say nothing. */
const trimmed = (text: string) => text.replace(/^(?:[^\S\n]*\n)+/, "").trimEnd();

export function blocksOf(text: string): Block[] {
  const lines = trimmed(text).split("\n");
  const blocks: Block[] = [];
  const add = (kind: "text" | "quote", line: string) => {
    const last = blocks.at(-1);
    if (last?.kind === kind) last.text += `\n${line}`;
    else blocks.push({ kind, text: line });
  };
  for (let at = 0; at < lines.length; at += 1) {
    const line = lines[at] ?? "";
    const end = FENCE.test(line) ? nextFence(lines, at) : -1;
    const quoted = QUOTE.exec(line)?.[1];
    const bullet = BULLET.exec(line)?.[1];
    const [, number, numbered] = NUMBER.exec(line) ?? [];
    if (end > at) {
      blocks.push({ kind: "code", text: lines.slice(at + 1, end).join("\n") });
      at = end;
    } else if (quoted !== undefined) add("quote", quoted);
    else if (bullet !== undefined) addItem(blocks, null, bullet);
    else if (numbered !== undefined) addItem(blocks, Number(number), numbered);
    else add("text", line);
  }
  return blocks.flatMap(withoutEdges);
}

/** Where the code that begins here ends; -1 if it does not. */
function nextFence(lines: readonly string[], begin: number): number {
  for (let at = begin + 1; at < lines.length; at += 1) if (FENCE.test(lines[at] ?? "")) return at;
  return -1;
}

function addItem(blocks: Block[], number: number | null, item: string): void {
  const last = blocks.at(-1);
  const isNumbered = number !== null;
  const goesOn =
    last?.kind === "list" &&
    last.isNumbered === isNumbered &&
    (number === null || number === last.start + last.items.length);
  if (goesOn) last.items.push(item);
  else blocks.push({ kind: "list", isNumbered, start: number ?? 1, items: [item] });
}

/** The space between blocks is the window's: empty lines there would double it. */
function withoutEdges(block: Block): Block[] {
  if (block.kind !== "text") return [block];
  const text = block.text.replace(/^(?:[^\S\n]*\n)+|(?:\n[^\S\n]*)+$/g, "");
  return text.trim() === "" ? [] : [{ ...block, text }];
}
