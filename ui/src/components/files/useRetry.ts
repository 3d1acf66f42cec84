// Loads an image again after its request has failed.
import { useEffect, useState } from "react";
import { useLink } from "../../stores/app/link";

/** The pauses before each try. They end, because a damaged picture fails for good. */
const PAUSES_MS = [1000, 2000, 4000, 8000, 15_000, 30_000, 60_000];

/**
 * Leave the image out while `isBroken`: a new element makes a new request. The tries begin anew when
 * the image is wanted again, and when a browser finds its node again.
 */
export function useRetry(isWanted = true) {
  const [isBroken, setBroken] = useState(false);
  const [tries, setTries] = useState(0);
  const mayTry = useLink((link) => !link.isLost) && isWanted;
  if (!mayTry && tries > 0) setTries(0);
  const pause = isBroken && mayTry ? PAUSES_MS[tries] : undefined;
  useEffect(() => {
    if (pause === undefined) return;
    const timer = setTimeout(() => {
      setTries((before) => before + 1);
      setBroken(false);
    }, pause);
    return () => {
      clearTimeout(timer);
    };
  }, [pause]);
  return {
    isBroken,
    onError: () => {
      setBroken(true);
    },
    retry: () => {
      setTries(0);
      setBroken(false);
    },
  };
}
