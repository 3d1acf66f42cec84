// The files that a backup holds, and those that it leaves out.
import { Notice } from "../../components/Notice";
import { sizeOf } from "../../domain/files";
import { useText } from "../../i18n";
import type { BackupFilesView } from "../../ipc/bindings";

export function BackupFiles({ files }: { files: BackupFilesView | null | undefined }) {
  const t = useText().files.backup;
  if (files == null) return null;
  return (["included", "others", "left_out", "missing"] as const).map((part) => {
    const { count, bytes } = files[part] ?? { count: 0, bytes: 0 };
    const words = t[part](count, sizeOf(bytes));
    if (count === 0) return null;
    return part === "missing" ? (
      <Notice key={part} kind="warn">
        {words}
      </Notice>
    ) : (
      <p key={part} className="backup-state">
        {words}
      </p>
    );
  });
}
