// The entry. One build serves the window and browsers; only a browser reads the script of its transport.
import { isWindow } from "./ipc/tauri";
import { mount } from "./mount";

if (isWindow()) mount();
else void import("./main-browser").then(({ startInBrowser }) => startInBrowser());
