// The causes of an error, in small letters at the end of a card.
import { useLanguage } from "../../i18n";
import { wordsOf } from "../../i18n/errors";
import type { AppError } from "../../ipc/bindings";

export function ErrorWords({ error }: { error: AppError }) {
  const words = wordsOf(error, useLanguage());
  return words === "" ? null : (
    <p className="help">
      <bdi>{words}</bdi>
    </p>
  );
}
