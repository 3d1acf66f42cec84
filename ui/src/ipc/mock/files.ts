// Files in the invented world: drafts, fetching, forgetting and photos. A fetch advances only by `advance`.
import type { Availability } from "../../domain/files";
import { filesOf, isPicture, postFilesOf } from "../../domain/files";
import { compared } from "../../domain/post";
import type {
  Attached,
  DraftFile,
  FileChoice,
  FileProgress,
  FileTotal,
  FileView,
  ForgottenView,
  PostView,
  Visibility,
} from "../bindings";
import type { Calls } from "../transport";
import { blurhashOf, drawingOf, type DrawingName } from "./drawings";
import { mockError } from "./errors";
import { topicId } from "./ids";
import { fail, type World } from "./world";

/** A file on the user's disk. */
export type UserFile = Omit<DraftFile, "n"> & { drawing?: DrawingName };

export type FileWorld = {
  /** By the id of a file; absent if there is none. */
  states: Map<string, Availability>;
  forgotten: Map<string, ForgottenView>;
  /** The people whose pictures always show, by key. */
  shown: Set<string>;
  /** The files that only the other device has. */
  elsewhere: FileTotal;
  /** What the next dialog, drop or paste gives. */
  offered: UserFile[];
  drafted: Map<number, UserFile>;
  lastNumber: number;
  /** The id of each photo, by public key or by the key of a topic. */
  photos: Map<string, string>;
};

export const newFileWorld = (): FileWorld => ({
  states: new Map(),
  forgotten: new Map(),
  shown: new Set(),
  elsewhere: { count: 0, bytes: 0 },
  offered: [],
  drafted: new Map(),
  lastNumber: 0,
  photos: new Map(),
});

const ABSENT: Availability = {
  state: "absent",
  have: 0,
  is_wanted: false,
  providers: 0,
  held_by: 0,
  unconfirmed_since: null,
  is_kept: false,
  is_hidden: false,
};

export function userFile(name: string, change: Partial<UserFile> = {}): UserFile {
  const { drawing } = change;
  return {
    name,
    size: 3_400_000,
    kind: drawing === undefined ? "other" : "picture",
    no_picture: null,
    no_picture_words: null,
    has_location: false,
    cleaning: drawing === undefined ? "none" : "metadata",
    preview: drawing === undefined ? null : drawingOf(drawing),
    ...change,
  };
}

let count = 0;

/** A file as an event names it. */
export function fileOf(name: string, change: Partial<FileView> = {}): FileView {
  count += 1;
  const id = `${name.replace(/\W.*/u, "")}-${String(count)}`;
  return {
    ...ABSENT,
    n: 1,
    id,
    url: `blossom:${id}`,
    name,
    type: "application/octet-stream",
    kind: "other",
    size: 403_000,
    width: null,
    height: null,
    blurhash: null,
    alt: null,
    ...change,
  };
}

export const pictureOf = (drawing: DrawingName, change: Partial<FileView> = {}): FileView =>
  fileOf(`${drawing}.jpg`, {
    type: "image/jpeg",
    kind: "picture",
    width: 2048,
    height: 1536,
    blurhash: blurhashOf(drawing),
    ...change,
  });

/** The post with these files, each with its URL on a line at the end of the text. */
export function withFiles(post: PostView, files: readonly FileView[]): PostView {
  if (files.length === 0) return post;
  const lines = [post.event.content, ...files.map(({ url }) => url)];
  return {
    ...post,
    event: { ...post.event, content: lines.filter((line) => line !== "").join("\n") },
    files: files.map((file, index) => ({ ...file, n: index + 1 })),
  };
}

/** The post with a file on another server, whose URL stands on a line at the end of the text. */
export const withExternalFile = (post: PostView, url: string): PostView => ({
  ...post,
  event: { ...post.event, content: `${post.event.content}\n${url}`.trimStart() },
  external_files: [url],
});

const stateOf = (world: World, id: string): Availability => world.files.states.get(id) ?? ABSENT;

/** The files of a post as a read gives them. */
export function currentFiles(world: World, post: PostView): Pick<PostView, "files"> {
  if (post.files === undefined) return {};
  return { files: filesOf(post).map((file) => ({ ...file, ...stateOf(world, file.id) })) };
}

/** Changes what this device has of a file, and tells each topic whose posts name it. */
export function advance(world: World, id: string, change: Partial<Availability>): FileProgress {
  const state = { ...stateOf(world, id), ...change };
  world.files.states.set(id, state);
  for (const [topic, posts] of world.posts) {
    if (!postFilesOf(posts).some(({ file }) => file.id === id)) continue;
    world.emit({ topic, type: "file", file: { id, ...state } });
  }
  return { id, ...state };
}

/** Stores files of the draft as the user's own, and frees their numbers. */
export function takeDrafted(world: World, choices: readonly FileChoice[]): FileView[] {
  const files = choices.map(({ n, alt, original, with_location }) => {
    const { name, size, kind, drawing, has_location, cleaning } =
      world.files.drafted.get(n) ?? fail("not_found", "the draft has no such file");
    const isUnchanged = original || cleaning === "none";
    if (isUnchanged && has_location && !with_location) fail("refused", "it has a location");
    return drawing === undefined
      ? fileOf(name, { kind, size, alt })
      : pictureOf(drawing, { name, alt });
  });
  for (const { n } of choices) world.files.drafted.delete(n);
  for (const { id, size } of files) {
    world.files.states.set(id, { ...ABSENT, state: "here", have: size });
  }
  return files;
}

type Commands =
  | Extract<keyof Calls, `file.${string}` | `photo.${string}` | `attach_${string}`>
  | "paste_picture"
  | "detach"
  | "open_file"
  | "play_draft"
  | "play_file"
  | "save_file"
  | "save_files"
  | "choose_photo"
  | "set_photo";

type Answers = { [K in Commands]: (args: Calls[K]["args"]) => Calls[K]["result"] };

export function fileAnswers(world: World): Answers {
  const { files } = world;
  const named = () => postFilesOf([...world.posts.values()].flat());
  const find = (id: string) =>
    named().find(({ file }) => file.id === id)?.file ?? fail("not_found", "no such file");
  const attach = ({ room }: { room: number }): Attached => {
    const offered = files.offered.splice(0);
    const usable = offered.filter(({ size }) => size > 0);
    const added = usable.slice(0, room).map((file) => {
      files.lastNumber += 1;
      files.drafted.set(files.lastNumber, file);
      return { ...file, n: files.lastNumber };
    });
    const refused = offered
      .filter(({ size }) => size === 0)
      .map(({ name }) => ({ name, error: mockError("empty", "the file is empty") }));
    return { added, refused, left_out: usable.length - added.length };
  };
  const forget = ({ id, name }: FileView) => {
    files.forgotten.set(id, { id, name, at: new Date().toISOString() });
    return advance(world, id, { ...ABSENT, state: "forgotten" });
  };
  const setPhoto = (topic: string | null, id: string | null) => {
    if (id === null) files.photos.delete(topic ?? world.own.pubkey);
    else files.photos.set(topic ?? world.own.pubkey, id);
    world.emit({ topic: null, type: "read", changed: "photos" });
  };
  const bytesOf = (all: ReturnType<typeof named>) =>
    all.reduce((sum, { file }) => sum + stateOf(world, file.id).have, 0);
  return {
    attach_chosen: attach,
    attach_dropped: attach,
    paste_picture: attach,
    detach: ({ n }) => {
      files.drafted.delete(n);
      return null;
    },
    open_file: () => null,
    play_draft: () => new ArrayBuffer(0),
    play_file: () => new ArrayBuffer(0),
    save_file: () => true,
    save_files: () => true,
    "file.list": ({ topic, limit, before }) => {
      const all = (world.posts.get(topic) ?? [])
        .filter((post) => filesOf(post).length > 0 && !world.muted.has(post.event.pubkey))
        .sort((a, b) => compared(b, a));
      const from = all.findIndex((post) => post.event.id === before) + 1;
      return all
        .slice(from, from + limit)
        .map((post) => ({ ...post, ...currentFiles(world, post) }));
    },
    "file.look": ({ files: ids }) => {
      for (const { post, file } of named()) {
        if (isPicture(file) && ids.includes(file.id) && files.shown.has(post.event.pubkey)) {
          const is_wanted = stateOf(world, file.id).state !== "here";
          advance(world, file.id, { is_wanted, is_hidden: false });
        }
      }
      return ids.map((id) => ({ id, ...stateOf(world, id) }));
    },
    "file.show_always": ({ author, is_shown }) => {
      if (is_shown) files.shown.add(author);
      else files.shown.delete(author);
      return null;
    },
    "file.shown_authors": () =>
      [...files.shown].flatMap(
        (key) => named().find(({ post }) => post.event.pubkey === key)?.post.author ?? [],
      ),
    "file.only_here": ({ topic }) => {
      const all = topic === null ? named() : postFilesOf(world.posts.get(topic) ?? []);
      const only = all.filter(({ file }) => {
        const { state, held_by } = stateOf(world, file.id);
        return state === "here" && held_by === 0;
      });
      return { count: only.length, bytes: bytesOf(only) };
    },
    "file.only_on": () => files.elsewhere,
    "file.fetch": ({ file }) => {
      const is_wanted = stateOf(world, file).state !== "here";
      return advance(world, file, { is_wanted, is_hidden: false });
    },
    "file.stop": ({ file }) => {
      const state = stateOf(world, file).have > 0 ? "partly" : "absent";
      return advance(world, file, { state, is_wanted: false, providers: 0 });
    },
    "file.keep": ({ file, is_kept }) => advance(world, file, { is_kept }),
    "file.forget": ({ file }) => forget(find(file)),
    "file.forget_author": ({ author }) =>
      named()
        .filter(({ post }) => post.event.pubkey === author)
        .map(({ file }) => forget(file)).length,
    "file.forgotten": () => [...files.forgotten.values()].reverse(),
    "file.unforget": ({ file }) => {
      advance(world, file, ABSENT);
      return files.forgotten.delete(file);
    },
    "file.usage": () => {
      const here = named().filter(({ file }) => stateOf(world, file.id).state === "here");
      const own = here.filter(({ post }) => post.event.pubkey === world.own.pubkey);
      const kept = here.filter(({ file }) => stateOf(world, file.id).is_kept);
      const ofOthers = (visibility: Visibility) =>
        [...world.topics]
          .filter(([, topic]) => topic.visibility === visibility)
          .flatMap(([key]) => postFilesOf(world.posts.get(key) ?? []))
          .filter(({ post }) => post.event.pubkey !== world.own.pubkey);
      const ceiling = world.settings.files_bytes_max;
      const lasting = bytesOf(named()) - bytesOf(ofOthers("public"));
      return {
        files: here.length,
        bytes: bytesOf(named()),
        own_bytes: bytesOf(own),
        kept_bytes: bytesOf(kept),
        private_bytes: bytesOf(ofOthers("private")),
        public_bytes: bytesOf(ofOthers("public")),
        is_nearly_full: ceiling > 0 && lasting >= 0.8 * ceiling,
        last_copy_bytes: 0,
        has_last_copies_at_risk: false,
        is_paused: false,
        preview_bytes: 0,
        ceiling_bytes: ceiling || null,
        only_here: own.filter(({ file }) => stateOf(world, file.id).held_by === 0).length,
      };
    },
    "photo.list": () => {
      const all = [...files.photos].map(([of, file]) => ({
        of,
        photo: { topic_id: topicId(of), file },
      }));
      return {
        people: all.flatMap(({ of, photo }) => (world.topics.has(of) ? [] : { author: of, photo })),
        topics: all.flatMap(({ of, photo }) =>
          world.topics.has(of) ? { topic_id: topicId(of), photo } : [],
        ),
      };
    },
    choose_photo: () => {
      const [chosen] = attach({ room: 1 }).added;
      if (chosen === undefined) return null;
      return { n: chosen.n, preview: chosen.preview ?? fail("no_picture", "this is no picture") };
    },
    set_photo: ({ topic, n }) => {
      setPhoto(topic, files.drafted.get(n)?.drawing ?? fail("not_found", "no such picture"));
      files.drafted.delete(n);
      return null;
    },
    "photo.remove": ({ topic }) => {
      setPhoto(topic, null);
      return null;
    },
  };
}
