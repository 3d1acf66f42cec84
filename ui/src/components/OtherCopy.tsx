// Says that a copy of this profile's folder runs on another machine.
import { moment } from "../domain/time";
import { useLanguage, useText } from "../i18n";
import { useOtherCopy } from "../stores/devices/other-copy";
import { Notice } from "./Notice";

export function OtherCopy({ className }: { className: string }) {
  const t = useText();
  const language = useLanguage();
  const seenAt = useOtherCopy((store) => store.seenAt);
  if (seenAt === null) return null;
  return (
    <div className={className}>
      <Notice kind="warn">
        {t.devices.copied(moment(Date.parse(seenAt), Date.now(), language))}
      </Notice>
    </div>
  );
}
