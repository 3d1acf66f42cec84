// What `crates/tunnel` exports. The build of the site puts the code of `wasm-bindgen` in this place.
declare module "tunnel-module" {
  export default function init(from: { module_or_path: Promise<ArrayBuffer> }): Promise<unknown>;
  export function publicRelays(): string[];
  export function bind(node: string, relays: string[]): Promise<Endpoint>;

  export type Endpoint = { open(): Promise<Stream>; hasRelay(): boolean; free(): void };
  export type Stream = {
    write(bytes: Uint8Array): Promise<void>;
    read(): Promise<Uint8Array<ArrayBuffer> | undefined>;
    free(): void;
  };
}

/** What the build of the site puts before the worker's code. */
declare const BUILD: {
  version: string;
  interface: number;
  /** The HTML of the app. It is no file of the host, which would serve it without our headers. */
  page: string;
  /** The size of all files together. */
  bytes: number;
  /** The SHA-256 of each file, by its path. */
  files: Record<string, string>;
};
