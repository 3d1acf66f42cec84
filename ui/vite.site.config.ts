// How the static host's files are built: the start page, and around it the built app, the tunnel's worker and the
// list of them all. `cargo xtask site` runs this, and names the folders.
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { defineConfig, type Plugin } from "vite";
import { INTERFACE } from "./src/ipc/bindings.ts";
import { workerScript } from "./vite.config.ts";

function folder(variable: string): string {
  const path = process.env[variable];
  if (!path) throw new Error(`${variable} is not set. Run \`cargo xtask site DIR\`.`);
  return resolve(path);
}

const SITE = folder("KUKURI_SITE");
const MODULE = folder("KUKURI_MODULE");
const PAGE = resolve(process.env["KUKURI_PAGE"] ?? "dist");

const sha256 = (bytes: string | Buffer) => createHash("sha256").update(bytes).digest("hex");

/** The files below a folder, by their paths in an address. */
function filesIn(root: string): Map<string, Buffer> {
  const paths = readdirSync(root, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(root, join(entry.parentPath, entry.name)).replaceAll("\\", "/"));
  return new Map(paths.sort().map((path) => [path, readFileSync(join(root, path))]));
}

const hashes = (files: Map<string, Buffer>, prefix = "") =>
  Object.fromEntries([...files].map(([path, bytes]) => [prefix + path, sha256(bytes)]));

const site: Plugin = {
  name: "site",
  enforce: "post",
  async generateBundle(_options, bundle) {
    const emit = (fileName: string, source: string | Buffer) =>
      this.emitFile({ type: "asset", fileName, source });
    const start = bundle["start.html"];
    if (start?.type !== "asset") throw new Error("the start page was not built");
    emit("index.html", Buffer.from(start.source));
    delete bundle["start.html"];

    const app = filesIn(PAGE).set("tunnel.wasm", readFileSync(join(MODULE, "tunnel_bg.wasm")));
    const page = readFileSync(join(PAGE, "index.html"), "utf8");
    for (const path of ["index.html", "sw.js", ".gitkeep"]) app.delete(path);
    for (const [path, file] of app) emit(path, file);

    const bytes = [...app.values()].reduce((sum, file) => sum + file.length, 0);
    const build = { interface: INTERFACE, page, bytes, files: hashes(app, "/") };
    const version = sha256(JSON.stringify(build)).slice(0, 16);
    const alias = { "tunnel-module": join(MODULE, "tunnel.js") };
    emit("sw.js", await workerScript("src/tunnel/worker.js", { version, ...build }, alias));
  },
  writeBundle() {
    const list = { interface: INTERFACE, files: hashes(filesIn(SITE)) };
    writeFileSync(join(SITE, "site.json"), `${JSON.stringify(list, null, 2)}\n`);
  },
};

export default defineConfig({
  plugins: [site],
  build: {
    // The app brings these files.
    copyPublicDir: false,
    target: "es2022",
    outDir: SITE,
    emptyOutDir: true,
    assetsDir: "start",
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    rollupOptions: { input: "start.html" },
  },
});
