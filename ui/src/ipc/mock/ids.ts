// Topic ids of the invented world.

/** The id of the topic with this key. */
export function topicId(key: string): string {
  const hash = [...key].reduce((sum, c) => (sum * 31 + (c.codePointAt(0) ?? 0)) % 0xffffffff, 7);
  return hash.toString(16).padStart(64, "0");
}
