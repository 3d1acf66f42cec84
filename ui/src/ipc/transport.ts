// What a back end must be able to do. Owns no state; Tauri, HTTP and the mock all have this shape.
import type {
  AppError,
  Commands,
  DraftFile,
  FileId,
  NewsBatch,
  Requests,
  TopicId,
} from "./bindings";

export type Calls = Omit<Commands, "request"> & Requests;

export type CommandName = keyof Calls;
export type Args<K extends CommandName> = Calls[K]["args"];
export type Result<K extends CommandName> = Calls[K]["result"];

/** A topic as a request names it. The node would take a bare id for a name. */
export type IdRef = `id:${TopicId}`;

export type Transport = {
  /** By the `id`, a browser's node knows a request that the caller repeats. */
  call: <K extends CommandName>(name: K, args: Args<K>, id?: string) => Promise<Result<K>>;
  /** Calls back with every batch until the window ends or the returned function is called. */
  subscribe: (onBatch: (batch: NewsBatch) => void) => Promise<() => void>;
  /**
   * The address of a picture that is here, as Rust has encoded it anew with at most this many pixels a side.
   * In place of a file's id it takes the file's `small_copy`.
   */
  pictureUrl: (topic: TopicId, file: FileId, side: 640 | 2048) => string;
  /** Only in a browser. */
  browser?: BrowserSide;
};

/** An upload goes on where an earlier one with its id has ended. Its progress is in bytes. */
export type Upload = { id: string; signal?: AbortSignal; onProgress?: (sent: number) => void };

/** What differs in a browser: it may ask for less, and the page holds the files. */
export type BrowserSide = {
  can: (name: CommandName) => boolean;
  /** The address at which the node serves a file for playing. */
  playUrl: (topic: IdRef, file: FileId) => Promise<string>;
  /** Opens the browser's file dialog. Call it within a click or a key press. */
  chooseFiles: (purpose: "post" | "camera") => Promise<File[]>;
  /** The files of the last drop, once. */
  droppedFiles: () => File[];
  upload: (file: File, how: Upload) => Promise<DraftFile>;
  /** Has the node delete an unfinished upload. */
  dropUpload: (id: string) => void;
};

/** Whatever was thrown, as the error that the window shows. */
export function asAppError(thrown: unknown): AppError {
  if (isAppError(thrown)) return thrown;
  // A fault of the page or of the bridge, for which Rust has sent no words.
  const message = thrown instanceof Error ? thrown.message : String(thrown);
  const words = { en: "something unexpected happened", ja: "予期しない問題が起きました" };
  const problem = { kind: "unexpected", words };
  return { code: "unexpected", message, problem, note: null, details: [message], remedy: null };
}

const isAppError = (thrown: unknown): thrown is AppError =>
  typeof thrown === "object" && thrown !== null && "code" in thrown && "problem" in thrown;
