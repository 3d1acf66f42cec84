// A sentence of the catalogue in which names stand out. They came in isolated, and stay so.
import { langOf } from "../domain/language";
import { useLanguage } from "../i18n";

const NAMES = /\u2068([^\u2069]*)\u2069/u;

export function Told({ text }: { text: string }) {
  const language = useLanguage();
  // A name is each second part.
  return text.split(NAMES).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <bdi key={index} className="told-name" lang={langOf(part, language)}>
        {part}
      </bdi>
    ),
  );
}
