// A field of a form that shows what is stored. A form sends only what the user has changed, so that saving undoes
// nothing that was changed elsewhere meanwhile.
import { useState } from "react";

export type Edited<T> = {
  /** What the user has entered, or else what is stored now. */
  value: T;
  isChanged: boolean;
  set: (value: T) => void;
  /** Follows what is stored again, as after saving. */
  reset: () => void;
};

export function useEdited<T>(stored: T): Edited<T> {
  const [edit, setEdit] = useState<{ value: T } | null>(null);
  return {
    value: edit === null ? stored : edit.value,
    isChanged: edit !== null && edit.value !== stored,
    set: (value) => setEdit(value === stored ? null : { value }),
    reset: () => setEdit(null),
  };
}
