// A file on another server. Its URL is only text: kukuri loads nothing from there.
import { Globe } from "lucide-react";
import { useText } from "../../i18n";

export function ExternalFile({ url }: { url: string }) {
  const t = useText().files;
  return (
    <div className="file-card file-external">
      <span className="file-icon">
        <Globe size={20} strokeWidth={1.75} aria-hidden="true" />
      </span>
      <div className="file-body grow">
        <span className="file-name">{t.external}</span>
        <span className="file-facts file-url selectable" dir="ltr">
          {url}
        </span>
      </div>
    </div>
  );
}
