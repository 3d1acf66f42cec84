// Files that are dragged onto a browser's page. It fires the events that Rust fires in the window.
import { setDropped } from "../../ipc/browser/files";
import { DRAG_ENTERED, DRAG_LEFT } from "../files/attachments";
import { DROPPED } from "../private/secrets";

const hasFiles = (event: DragEvent) => event.dataTransfer?.types.includes("Files") === true;
const fire = (name: string) => window.dispatchEvent(new Event(name));

export function watchDrops(): void {
  /** The browser fires `dragenter` and `dragleave` for each element under the pointer. */
  let depth = 0;
  window.addEventListener("dragenter", (event) => {
    if (hasFiles(event) && ++depth === 1) fire(DRAG_ENTERED);
  });
  window.addEventListener("dragleave", (event) => {
    if (hasFiles(event) && depth > 0 && --depth === 0) fire(DRAG_LEFT);
  });
  window.addEventListener("dragover", (event) => {
    if (hasFiles(event)) event.preventDefault();
  });
  window.addEventListener("drop", (event) => {
    if (!hasFiles(event)) return;
    // Otherwise the browser would leave the page for the file.
    event.preventDefault();
    depth = 0;
    setDropped([...(event.dataTransfer?.files ?? [])]);
    fire(DRAG_LEFT);
    fire(DROPPED);
  });
}
