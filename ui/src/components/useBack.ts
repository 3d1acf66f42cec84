// Lets the browser's Back close a dialog or a sheet, for as long as it is in the page.
import { useLayoutEffect, useRef } from "react";
import { addLayer } from "../stores/app/history";

export function useBack(onClose: () => void): void {
  const close = useRef(onClose);
  close.current = onClose;
  useLayoutEffect(
    () =>
      addLayer(() => {
        close.current();
      }),
    [],
  );
}
