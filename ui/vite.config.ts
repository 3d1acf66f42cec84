// How the window is built. The mode "mock" builds another page, with invented people, for pictures
// and measurements; nothing of it may reach `dist/`.
import react from "@vitejs/plugin-react";
import { defineConfig, type Plugin } from "vite";

/** While one develops, Vite puts the styles into the page, which its policy would refuse. */
const stylesInPage: Plugin = {
  name: "styles-in-page",
  apply: "serve",
  transformIndexHtml: (html) =>
    html.replace("style-src 'self'", "style-src 'self' 'unsafe-inline'"),
};

export default defineConfig(({ mode }) => {
  const isMock = mode === "mock";
  return {
    plugins: [react(), stylesInPage],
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
        // WebKit reads a script faster if each of its characters fits into a byte.
        output: { minify: { compress: true, mangle: true, codegen: { asciiOnly: true } } },
      },
    },
    server: { host: "127.0.0.1", port: 5173, strictPort: true },
  };
});
