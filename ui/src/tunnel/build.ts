// The files of the worker's build. It keeps all of them, since the host drops them with its next upload.
import { LOADING_CHANNEL } from "./messages";
import { HEADERS, UNKNOWN_TYPE } from "./responses";

const PREFIX = "kukuri-build-";
const CACHE = PREFIX + BUILD.version;

/** As in `crates/web/src/page.rs`. */
const TYPES: Record<string, string> = {
  js: "text/javascript; charset=utf-8",
  css: "text/css; charset=utf-8",
  json: "application/json",
  webmanifest: "application/manifest+json",
  svg: "image/svg+xml",
  png: "image/png",
  woff2: "font/woff2",
};

/** Keeps all files, or none: the upload to the host may be half done. */
export async function keepFiles(): Promise<void> {
  const startPage = new BroadcastChannel(LOADING_CHANNEL);
  let loaded = 0;
  const count = (bytes: number) => startPage.postMessage((loaded += bytes) / BUILD.bytes);
  const load = async (path: string) => {
    const kept = await checked(path, await caches.match(path));
    return [path, kept ?? (await fromHost(path, count))] as const;
  };
  const files = await Promise.all(Object.keys(BUILD.files).map(load));
  const cache = await caches.open(CACHE);
  await Promise.all(files.map(([path, file]) => cache.put(path, file)));
}

/** The build before this one stays, for the pages that are still open. */
export async function dropOlderBuilds(): Promise<void> {
  const builds = (await caches.keys()).filter((name) => name.startsWith(PREFIX));
  const older = builds.filter((name) => name !== CACHE).slice(0, -1);
  await Promise.all(older.map((name) => caches.delete(name)));
}

export const isFile = (path: string) => path in BUILD.files || path.startsWith("/assets/");

export async function fileOf(path: string): Promise<Response> {
  const kept = await caches.match(path, path in BUILD.files ? { cacheName: CACHE } : {});
  return kept ?? fromHost(path);
}

/** The app. It learns from a `meta` tag that it is in the tunnel, and whose page it is. */
export function page(node = ""): Response {
  const html = BUILD.page.replace("<head>", `$&<meta name="kukuri-tunnel" content="${node}" />`);
  return new Response(html, {
    headers: { ...HEADERS, "Content-Type": "text/html; charset=utf-8" },
  });
}

async function fromHost(path: string, onBytes?: (bytes: number) => void): Promise<Response> {
  const counter = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, controller) {
      onBytes?.(chunk.length);
      controller.enqueue(chunk);
    },
  });
  const { body } = await fetch(path, { cache: "no-cache" });
  const file = await checked(path, new Response(body?.pipeThrough(counter)));
  if (file === undefined) throw new Error(`the host's ${path} is not of this build`);
  return file;
}

/** The file with our headers, if it has the right hash. */
async function checked(path: string, found?: Response): Promise<Response | undefined> {
  if (found === undefined) return undefined;
  const bytes = await found.arrayBuffer();
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
  const hash = Array.from(digest, (byte) => byte.toString(16).padStart(2, "0")).join("");
  if (hash !== BUILD.files[path]) return undefined;
  const type = TYPES[path.slice(path.lastIndexOf(".") + 1)] ?? UNKNOWN_TYPE;
  return new Response(bytes, { headers: { ...HEADERS, "Content-Type": type } });
}
