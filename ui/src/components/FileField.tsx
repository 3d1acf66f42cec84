// The path of a file, which somebody types or chooses in the system's dialog.
import { useRef, type ComponentProps } from "react";
import { File, FolderOpen } from "lucide-react";
import { useText } from "../i18n";
import * as ipc from "../ipc";
import type { FilePurpose } from "../ipc/bindings";
import { useToasts } from "../stores/app/toasts";
import { IconButton } from "./Button";
import { Field } from "./Field";

type FileFieldProps = Omit<ComponentProps<typeof Field>, "tool"> & {
  purpose: FilePurpose;
  /** Adds a button for a folder: the system has no dialog that takes either. */
  takesFolder?: boolean;
};

export function FileField({ purpose, takesFolder = false, ...field }: FileFieldProps) {
  const t = useText();
  // The system's dialog is not modal, so the button can be pressed again while it is open.
  const isOpen = useRef(false);
  const choose = async (button: HTMLElement, wanted: FilePurpose) => {
    if (isOpen.current) return;
    isOpen.current = true;
    try {
      const file = await ipc.chooseFile(field.label, wanted, field.value);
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
  const button = (label: string, wanted: FilePurpose, Icon: typeof File) => (
    <IconButton
      icon={Icon}
      isSmall
      label={label}
      onClick={(event) => {
        void choose(event.currentTarget, wanted);
      }}
    />
  );
  return (
    <Field
      {...field}
      tool={
        <>
          {button(t.private.add.chooseFile, purpose, takesFolder ? File : FolderOpen)}
          {takesFolder ? button(t.devices.chooseFolder, "folder", FolderOpen) : null}
        </>
      }
    />
  );
}
