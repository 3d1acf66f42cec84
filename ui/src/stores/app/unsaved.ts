// Typed text that exists only on screen. Whatever would drop it asks first.

const forms = new Set<symbol>();

/** Has the browser ask before it reloads or closes the page, until the returned function is called. */
export function warnOfUnload(): () => void {
  const ask = (event: Event) => {
    event.preventDefault();
  };
  window.addEventListener("beforeunload", ask);
  return () => {
    window.removeEventListener("beforeunload", ask);
  };
}

/** Likewise, and the view asks before it leaves the settings that are on screen. */
export function holdSettings(): () => void {
  const form = Symbol();
  const stop = warnOfUnload();
  forms.add(form);
  return () => {
    forms.delete(form);
    stop();
  };
}

export const hasUnsavedSettings = (): boolean => forms.size > 0;
