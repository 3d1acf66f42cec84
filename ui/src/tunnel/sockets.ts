// Watches the module's sockets to the relays. iroh names a relay only after a probe that has 3 s, which a slow
// line never passes, although it carries the tunnel.

let newest: WebSocket | undefined;

self.WebSocket = class extends WebSocket {
  constructor(...args: ConstructorParameters<typeof WebSocket>) {
    super(...args);
    this.addEventListener("open", ({ target }) => (newest = target as WebSocket));
  }
};

/** Returns a function that tells whether a socket has opened from now on, and is still open. */
export function watchSockets(): () => boolean {
  const before = newest;
  return () => newest !== before && newest?.readyState === WebSocket.OPEN;
}
