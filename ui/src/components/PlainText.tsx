// A message's text without markup. Its mentions are isolated, so they do not decide a line's direction.
import { splitAtMentions } from "../domain/direction";

export function PlainText({ text }: { text: string }) {
  return splitAtMentions(text).map((part, index) =>
    index % 2 === 0 ? part : <bdi key={index}>{part}</bdi>,
  );
}
