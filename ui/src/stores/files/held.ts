// The files and previews of drafts and waiting messages, in IndexedDB, so that they survive a reload. Where
// that is full or missing, they last as long as the page. A browser also keeps its latest posts here.
import { NODE_PREFIX } from "../../ipc/browser/node";

const STORE = "held";
/** Above every key of this node. */
const END = `${NODE_PREFIX}\uffff`;

const memory = new Map<string, File | string>();
let database: Promise<IDBDatabase> | undefined;

const resultOf = <T>(request: IDBRequest<T>) =>
  new Promise<T>((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });

async function open(): Promise<IDBDatabase> {
  const request = indexedDB.open("kukuri");
  request.onupgradeneeded = () => request.result.createObjectStore(STORE);
  return resultOf(request);
}

/** Requests run in the order of the calls. A failure gives undefined. */
const run = <T>(mode: IDBTransactionMode, request: (store: IDBObjectStore) => IDBRequest<T>) =>
  (database ??= open())
    .then((opened) => resultOf(request(opened.transaction(STORE, mode).objectStore(STORE))))
    .catch(() => undefined);

export function hold(key: string, value: File | string): void {
  memory.set(key, value);
  void run("readwrite", (store) => store.put(value, NODE_PREFIX + key));
}

export async function held<T extends File | string>(key: string): Promise<T | undefined> {
  return (memory.get(key) ?? (await run("readonly", (store) => store.get(NODE_PREFIX + key)))) as
    T | undefined;
}

export function dropHeld(key: string): void {
  memory.delete(key);
  void run("readwrite", (store) => store.delete(NODE_PREFIX + key));
}

export async function dropAllHeld(): Promise<void> {
  memory.clear();
  await run("readwrite", (store) => store.delete(IDBKeyRange.bound(NODE_PREFIX, END)));
}

export async function dropHeldOfOtherNodes(): Promise<void> {
  await run("readwrite", (store) => {
    store.delete(IDBKeyRange.upperBound(NODE_PREFIX, true));
    return store.delete(IDBKeyRange.lowerBound(END));
  });
}
