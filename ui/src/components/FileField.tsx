// The path of a file, which somebody types or chooses in the system's dialog.
import { useRef, type ComponentProps } from "react";
import { FolderOpen } from "lucide-react";
import { useText } from "../i18n";
import * as ipc from "../ipc";
import type { FilePurpose } from "../ipc/bindings";
import { useToasts } from "../stores/toasts";
import { IconButton } from "./Button";
import { Field } from "./Field";

type FileFieldProps = Omit<ComponentProps<typeof Field>, "tool"> & { purpose: FilePurpose };

export function FileField({ purpose, ...field }: FileFieldProps) {
  const t = useText();
  // The system's dialog is not modal, so the button can be pressed again while it is open.
  const isOpen = useRef(false);
  const choose = async (button: HTMLElement) => {
    if (isOpen.current) return;
    isOpen.current = true;
    try {
      const file = await ipc.chooseFile(field.label, purpose, field.value);
      if (file === null) return;
      field.onText(file);
      // The path is there: what is typed now belongs to what is asked next.
      button.closest(".field")?.nextElementSibling?.querySelector("input")?.focus();
    } catch (thrown) {
      const error = ipc.errorOf(thrown);
      useToasts.getState().show({ kind: "error", text: (text) => text.devices.notChosen, error });
    } finally {
      isOpen.current = false;
    }
  };
  return (
    <Field
      {...field}
      tool={
        <IconButton
          label={t.private.add.chooseFile}
          onClick={(event) => {
            void choose(event.currentTarget);
          }}
        >
          <FolderOpen size={16} strokeWidth={1.75} />
        </IconButton>
      }
    />
  );
}
