// Parses Server-Sent Events (WHATWG HTML, section 9.2). `EventSource` cannot send the token's header.

export type Message = { event: string | null; id: string | null; data: string };

/** Returns a function that takes the next piece of the stream, and gives the messages that it completes. */
export function messageParser(): (piece: string) => Message[] {
  let rest = "";
  let fields: [name: string, value: string][] = [];
  const values = (wanted: string) =>
    fields.filter(([name]) => name === wanted).map(([, value]) => value);
  return (piece) => {
    const lines = (rest + piece).split(/\r?\n/);
    rest = lines.pop() ?? "";
    const messages: Message[] = [];
    for (const line of lines) {
      const [, name, value = ""] = /^([^:]+)(?:: ?(.*))?$/s.exec(line) ?? [];
      if (name !== undefined) fields.push([name, value]);
      if (line !== "" || fields.length === 0) continue;
      messages.push({
        event: values("event").at(-1) ?? null,
        id: values("id").at(-1) ?? null,
        data: values("data").join("\n"),
      });
      fields = [];
    }
    return messages;
  };
}
