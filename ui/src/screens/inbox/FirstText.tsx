// What somebody wrote in a talk whose posts have not arrived yet.
import { langOf } from "../../domain/language";
import { oneLine } from "../../domain/segments";
import { useLanguage, useText } from "../../i18n";
import type { FirstMessage } from "../../ipc/bindings";
import { PlainText } from "../../components/PlainText";

export function FirstText({ message }: { message: Pick<FirstMessage, "text" | "files"> }) {
  const t = useText();
  const language = useLanguage();
  const text = oneLine(message.text);
  if (text === "") return t.reading.sentFiles(message.files);
  return (
    <bdi lang={langOf(text, language)}>
      <PlainText text={text} />
    </bdi>
  );
}
