// The way to Rust. The only file that knows Tauri's `invoke` and `Channel`.
import { Channel, invoke } from "@tauri-apps/api/core";
import { METHODS, type Channels, type Commands } from "./bindings";
import type { Transport } from "./transport";

/** Tauri takes `up_to` of a Rust command as `upTo`; only the outermost names are changed. */
export function camelCased(args: object): Record<string, unknown> {
  const named = Object.entries(args).map(([name, value]: [string, unknown]) => [
    name.replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase()),
    value,
  ]);
  return Object.fromEntries(named) as Record<string, unknown>;
}

/** Whether the page is in kukuri's window, rather than in a browser. */
export const isWindow = (): boolean => "__TAURI_INTERNALS__" in window;

export const tauri: Transport = {
  call: (name, args) =>
    METHODS.includes(name)
      ? invoke("request" satisfies keyof Commands, { method: name, params: args })
      : invoke(name, camelCased(args)),
  subscribe: async (onBatch) => {
    let isOpen = true;
    const channel = new Channel<Channels["subscribe"]["news"]>((batch) => {
      if (isOpen) onBatch(batch);
    });
    await invoke("subscribe" satisfies keyof Channels, { channel });
    return () => {
      isOpen = false;
    };
  },
  pictureUrl: (topic, file, side) => {
    // WebView2 on Windows has no schemes of its own.
    const isWindows = window.location.hostname === "tauri.localhost";
    const origin = isWindows ? "http://picture.localhost" : "picture://localhost";
    return `${origin}/${topic}/${file}/${String(side)}`;
  },
};
