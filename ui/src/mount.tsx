// Starts the app and puts it into the page, for the window, a browser and the mock alike.
import { StrictMode, type ReactNode } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { App } from "./App";
import { ErrorBoundary } from "./components/ErrorBoundary";
import { setRegion } from "./domain/time";
import { loadLanguage } from "./i18n/catalogues";
import { isBrowser } from "./ipc";
import { useApp } from "./stores/app/app";
import { useSettings } from "./stores/app/settings";
import { useTimeline } from "./stores/posts/timeline";
import "./styles/index.css";

/** Letters that come later than this come into what is shown already. */
const LETTERS_MS = 1000;

/** A node that opens and reads the first posts within this time needs no screen that says so. */
const QUICK_MS = 200;

/** Whether the face has the letters that every text has, rather than those of some languages. */
function isBasic(font: FontFace): boolean {
  return /^U\+0{1,4}-/i.test(font.unicodeRange);
}

/** The faces to load ahead. A browser downloads them, and leaves those of few posts until it needs them. */
const facesAhead = (): FontFace[] =>
  [...document.fonts].filter(
    (font) => !isBrowser() || (isBasic(font) && font.family.includes("Sans")),
  );

/** A font of the system replaces one that cannot be read. */
async function loadFonts(fonts: FontFace[]): Promise<void> {
  await Promise.allSettled(fonts.map((font) => font.load()));
}

/** Letters that came in later would change the height of what was measured, and move what is read. */
async function letters(): Promise<void> {
  const late = new Promise((done) => setTimeout(done, LETTERS_MS));
  await Promise.race([loadFonts(facesAhead().filter(isBasic)), late]);
}

/** When the start got how far, for `cargo xtask bench window`. */
function reached(step: "script" | "node" | "letters"): void {
  performance.mark(`kukuri:${step}`);
}

/** Opens the profile and reads the first posts. */
export async function startApp(): Promise<void> {
  await useApp.getState().start();
  reached("node");
  // A window without its posts would be drawn only to be drawn again.
  await useTimeline.getState().readAhead();
}

/** Starts the app, unless the caller gives its own start. */
export function mount(app: ReactNode = <App />, start?: Promise<void>): void {
  const root = document.getElementById("root");
  if (root === null) throw new Error("the page has no place for the app");
  reached("script");
  setRegion(navigator.language);
  // The node has nothing to wait for.
  const started = start ?? startApp();
  // The first frame has the chosen language, or that of the system if the settings come late.
  const { settings, load } = useSettings.getState();
  const ready = Promise.all([started, load()]);
  const late = new Promise((done) => setTimeout(done, QUICK_MS));
  const lettered = letters().then(() => {
    reached("letters");
  });
  const translated = loadLanguage(settings.language);
  const page = createRoot(root);
  void Promise.allSettled([lettered, translated, Promise.race([ready, late])]).then(() => {
    // Otherwise the engine would first paint an empty frame.
    flushSync(() => {
      page.render(
        <StrictMode>
          <ErrorBoundary>{app}</ErrorBoundary>
        </StrictMode>,
      );
    });
    // Few posts need the others.
    void loadFonts(facesAhead());
  });
}
