// The present state of a file that an element shows. While the element is in view, the node knows it.
import { useEffect, useRef, type RefObject } from "react";
import { phaseOf } from "../../domain/files";
import type { FileView } from "../../ipc/bindings";
import { useAvailability, watchFile } from "../../stores/files/files";
import { useLeftTopic } from "../../stores/topics/left";
import { useInView } from "../useInView";

export function useFile(topic: string, file: FileView, element: RefObject<Element | null>) {
  const isInView = useInView(element);
  const known = useAvailability(topic, file.id);
  // Each read of the post makes a new object for the same file.
  const latest = useRef(file);
  latest.current = file;
  useEffect(
    () => (isInView ? watchFile(topic, latest.current) : undefined),
    [isInView, topic, file.id],
  );
  const availability = known ?? file;
  const phase = phaseOf(file, availability, useLeftTopic(topic) !== undefined);
  return { availability, phase, isKnown: known !== undefined, isInView };
}
