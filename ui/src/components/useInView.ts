// Whether an element is on screen. One observer serves all of them.
import { useEffect, useState, type RefObject } from "react";

const listeners = new WeakMap<Element, (isInView: boolean) => void>();
let observer: IntersectionObserver | undefined;

export function useInView(ref: RefObject<Element | null>): boolean {
  const [isInView, setInView] = useState(false);
  useEffect(() => {
    const element = ref.current;
    if (element === null) return;
    observer ??= new IntersectionObserver((entries) => {
      for (const { target, isIntersecting } of entries) listeners.get(target)?.(isIntersecting);
    });
    listeners.set(element, setInView);
    observer.observe(element);
    return () => {
      observer?.unobserve(element);
    };
  }, [ref]);
  return isInView;
}
