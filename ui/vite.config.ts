// How the page is built. The mode "mock" builds another page, with invented people, for pictures
// and measurements; nothing of it may reach `dist/`.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import react from "@vitejs/plugin-react";
import { build, defineConfig, type Plugin } from "vite";

/** While one develops, Vite puts the styles into the page, which its policy would refuse. */
const stylesInPage: Plugin = {
  name: "styles-in-page",
  apply: "serve",
  transformIndexHtml: (html) =>
    html.replace("style-src 'self'", "style-src 'self' 'unsafe-inline'"),
};

/** Names the scripts that only a browser starts with, so that `theme.js` can ask for them early. */
const browserScripts: Plugin = {
  name: "browser-scripts",
  apply: "build",
  transformIndexHtml: {
    order: "post",
    handler: (html, { bundle = {} }) => {
      const scripts = Object.values(bundle)
        .flatMap((file) => (file.type === "chunk" && file.name === "main-browser" ? [file] : []))
        .flatMap((chunk) => [chunk.fileName, ...chunk.imports])
        .filter((name) => !html.includes(name))
        .map((name) => `/${name}`);
      return html.replace('src="/theme.js"', `$& data-browser="${scripts.join(" ")}"`);
    },
  },
};

/** Large files that few need: the emoji, the QR reader, the Japanese texts, and all fonts but those of most posts. */
const KEPT_ON_USE =
  /^assets\/(?:compact-|data-|decode-|ja-|readings-|ibm-plex-mono-|.*-latin-ext-)/;

/** A worker with its imports as one classic script, in which `BUILD` is this value. */
export async function workerScript(
  entry: string,
  value: object,
  alias: Record<string, string> = {},
): Promise<string> {
  const built = await build({
    configFile: false,
    root: import.meta.dirname,
    logLevel: "warn",
    resolve: { alias },
    build: { write: false, target: "es2022", lib: { entry, formats: ["iife"], name: "worker" } },
  });
  const [script] = [built].flat().flatMap((result) => ("output" in result ? result.output : []));
  if (script?.type !== "chunk") throw new Error(`${entry} gave no script`);
  return `const BUILD = ${JSON.stringify(value)};\n${script.code}`;
}

/** Writes `sw.js`. Its text changes with any file, which makes browsers install it again. */
const serviceWorker: Plugin = {
  name: "service-worker",
  apply: "build",
  async generateBundle(_options, bundle) {
    const read = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");
    const assets = Object.keys(bundle)
      .filter((name) => name.startsWith("assets/"))
      .sort();
    const needed = assets.filter((name) => !KEPT_ON_USE.test(name));
    const files = ["", "theme.js", "icon.svg", ...needed].map((name) => `/${name}`);
    const texts = ["index.html", "public/theme.js", "public/icon.svg"].map(read);
    const hash = createHash("sha256").update([...assets, ...texts].join());
    const version = hash.digest("hex").slice(0, 16);
    const source = await workerScript("src/worker/direct.js", { version, files });
    this.emitFile({ type: "asset", fileName: "sw.js", source });
  },
};

/** Vite empties `dist`. Git must keep that folder, so that cargo can watch it before the page is built. */
const keepFolder: Plugin = {
  name: "keep-folder",
  apply: "build",
  generateBundle() {
    this.emitFile({ type: "asset", fileName: ".gitkeep", source: "" });
  },
};

/** The one file from outside this folder: the Japanese readings of the safety words. */
const READINGS = "../crates/domain/src/roster";

export default defineConfig(({ mode }) => {
  const isMock = mode === "mock";
  return {
    plugins: [
      react(),
      stylesInPage,
      ...(isMock ? [] : [browserScripts, serviceWorker, keepFolder]),
    ],
    clearScreen: false,
    build: {
      target: "es2022",
      outDir: isMock ? "dist-mock" : "dist",
      // The content security policy allows no data: addresses.
      assetsInlineLimit: 0,
      // The largest chunks are the emoji data, which loads when a picker opens.
      chunkSizeWarningLimit: 1200,
      modulePreload: { polyfill: false },
      rollupOptions: {
        input: isMock ? "mock.html" : "index.html",
        output: {
          // What a start needs stays in one script, whichever later scripts share parts of it.
          codeSplitting: { groups: [{ name: "index", tags: ["$initial"] }] },
          // WebKit reads a script faster if each of its characters fits into a byte.
          minify: { compress: true, mangle: true, codegen: { asciiOnly: true } },
        },
      },
    },
    server: { host: "127.0.0.1", port: 5173, strictPort: true, fs: { allow: [".", READINGS] } },
  };
});
