import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";

const UI = join(import.meta.dirname, "../..");
let out = "";

const files = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));

beforeAll(() => {
  out = mkdtempSync(join(tmpdir(), "kukuri-ui-"));
  execFileSync("npx", ["vite", "build", "--outDir", out, "--logLevel", "error"], {
    cwd: UI,
    stdio: "pipe",
    env: { ...process.env, NODE_ENV: "production" },
  });
}, 120_000);

afterAll(() => {
  rmSync(out, { recursive: true, force: true });
});

describe("what is built for the window", () => {
  it("holds nothing of the mock", () => {
    const texts = files(out).filter((path) => /\.(?:js|html|css)$/.test(path));
    expect(texts.length).toBeGreaterThanOrEqual(3);
    for (const path of texts) {
      const text = readFileSync(path, "utf8");
      for (const trace of ["Priya Raman", "invented", "evil.example", "mesh-lab"]) {
        expect(text.includes(trace), `${path} holds ${trace}`).toBe(false);
      }
    }
  });

  it("runs under a strict policy: no inline script, no other host", () => {
    const html = readFileSync(join(out, "index.html"), "utf8");
    expect(html).not.toMatch(/<script(?![^>]*\bsrc=)/);
    expect(html).not.toMatch(/\son\w+=/);
    expect(html).not.toMatch(/https?:\/\//);
    const css = files(out)
      .filter((path) => path.endsWith(".css"))
      .map((path) => readFileSync(path, "utf8"));
    expect(css.join("")).not.toMatch(/url\((?:["']?)(?:https?:|data:|\/\/)/);
  });

  it("starts with a script in ASCII, without the secondary screens, the emoji and the Japanese texts", () => {
    const first = files(out).filter((path) => /index-[^/]*\.js$/.test(path));
    const script = first.map((path) => readFileSync(path, "utf8")).join("");
    expect(script).toContain("feed-scroll");
    expect(script.includes("owner-keys-title")).toBe(false);
    expect(script.includes("grinning face")).toBe(false);
    expect(Buffer.byteLength(script)).toBe(script.length);
    expect(files(out).filter((path) => /ja-[^/]*\.js$/.test(path))).toHaveLength(1);
  });

  it("leaves the transport of browsers to scripts that only they ask for", () => {
    const scripts = files(out).filter((path) => /(?:index|secondary)-[^/]*\.js$/.test(path));
    for (const path of scripts)
      expect(readFileSync(path, "utf8").includes("/api"), path).toBe(false);
    expect(readFileSync(join(out, "index.html"), "utf8")).toMatch(
      /data-browser="\/assets\/main-browser-/,
    );
  });

  it("has no look-behind, on which Safari before 16.4 fails", () => {
    for (const path of files(out).filter((path) => path.endsWith(".js"))) {
      expect(
        readFileSync(path, "utf8").match(/.{0,40}\(\?<[!=].{0,40}/)?.[0],
        path,
      ).toBeUndefined();
    }
  });

  it("bundles the letters of the design and no others", () => {
    const fonts = files(out).filter((path) => path.endsWith(".woff2"));
    expect(fonts).toHaveLength(6);
  });
});
