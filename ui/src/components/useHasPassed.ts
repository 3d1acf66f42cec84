// Whether some time has passed since a moment.
import { useEffect, useState } from "react";

/** Renders again when `ms` have passed. A moment in the future, from a wrong clock, counts as now. */
export function useHasPassed(since: number | null, ms: number): boolean {
  const [passed, setPassed] = useState<number | null>(null);
  useEffect(() => {
    if (since === null) return;
    const timer = setTimeout(() => setPassed(since), Math.min(since + ms - Date.now(), ms));
    return () => clearTimeout(timer);
  }, [since, ms]);
  return since !== null && (passed === since || since + ms <= Date.now());
}
