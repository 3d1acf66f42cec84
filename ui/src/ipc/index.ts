// One typed function per command. The only door between the window and Rust: no other folder
// may import Tauri, and nothing here may keep state but the transport in use.
import type {
  AppError,
  AuthorView,
  BookmarkQuery,
  CloseChoice,
  Cause,
  Crop,
  DeviceKind,
  EntryForm,
  EntryQuery,
  FileChoice,
  FileId,
  FindQuery,
  InboxQuery,
  Language,
  Loss,
  NewsBatch,
  FilePurpose,
  NotifyLevel,
  OwnerAct,
  ReadQuery,
  SettingsChange,
  TopicId,
} from "./bindings";
import { tauri } from "./tauri";
import {
  asAppError,
  type Args,
  type CommandName,
  type IdRef,
  type Result,
  type Transport,
} from "./transport";

let transport: Transport = tauri;

/** Talks to another back end from now on; in a browser, and in pages and tests with invented people. */
export function connect(other: Transport): void {
  transport = other;
}

/** What only a browser has; undefined in the window. */
export const browser = () => transport.browser;

export const isBrowser = (): boolean => transport.browser !== undefined;

/** Whether this front end may ask for it. Screens offer nothing else. */
export const can = (name: CommandName): boolean => transport.browser?.can(name) ?? true;

/** Thrown by every function here; carries what the window shows. */
export class CommandFailed extends Error {
  constructor(readonly error: AppError) {
    super(`${error.code}: ${error.message}`);
  }
}

/** What a failed command said. */
export function errorOf(thrown: unknown): AppError {
  return thrown instanceof CommandFailed ? thrown.error : asAppError(thrown);
}

async function call<K extends CommandName>(
  name: K,
  args: Args<K>,
  id?: string,
): Promise<Result<K>> {
  try {
    return await transport.call(name, args, id);
  } catch (thrown) {
    throw new CommandFailed(errorOf(thrown));
  }
}

export const subscribe = (onBatch: (batch: NewsBatch) => void) => transport.subscribe(onBatch);
export const pictureUrl: Transport["pictureUrl"] = (...args) => transport.pictureUrl(...args);

/** Requests name a topic by its id: two topics may share a name, and a name may change. */
export const ref = (topic: TopicId): IdRef => `id:${topic}`;
const refOrAll = (topic: TopicId | null) => (topic === null ? null : ref(topic));

export const initP2p = () => call("init_p2p", {});
export const keepKeysInFile = (passphrase: string | null) =>
  call("keep_keys_in_file", { passphrase });
export const unlock = (passphrase: string) => call("unlock", { passphrase });
export const importKey = (key: string, passphrase: string | null) =>
  call("import_key", { key, passphrase });
export const exportKey = (passphrase: string) => call("export_key", { passphrase });
export const initDhtDiscovery = () => call("init_dht_discovery", {});
export const getPeerCount = (topic: TopicId | null) =>
  call("get_peer_count", { topic: refOrAll(topic) });
export const finishFirstStart = (name: string, topics: string[]) =>
  call("finish_first_start", { name, topics });
export const status = () => call("status", {});
export const topics = () => call("topic.list", {});
export const joinTopic = (name: string, isPublic: boolean) =>
  call("topic.join", { topic: name, public: isPublic, spelling: name });
export const previewLink = (link: string) => call("link.preview", { link });
export const joinByLink = (link: string, isPublic: boolean) =>
  call("link.join", { link, public: isPublic });
export const writers = (topic: TopicId) => call("topic.writers", { topic: ref(topic) });
export const community = (topic: TopicId) => call("community", { topic: ref(topic) });
export const communityNews = () => call("community.news", {});
export const setFounder = (topic: TopicId, founder: string | null) =>
  call("community.set_founder", { topic: ref(topic), founder });
export const founderCandidates = (topic: TopicId) =>
  call("community.candidates", { topic: ref(topic) });
export const founders = (topic: TopicId) => call("community.founders", { topic: ref(topic) });
export const circleMembers = (topic: TopicId) => call("community.members", { topic: ref(topic) });
export type Founding = Omit<Args<"community.found">, "topic">;
export const foundCommunity = (topic: TopicId, founding: Founding) =>
  call("community.found", { topic: ref(topic), ...founding });
export const setAbout = (topic: TopicId, about: string) =>
  call("community.set_about", { topic: ref(topic), about });
export const label = (topic: TopicId, people: string[], word: Args<"community.label">["word"]) =>
  call("community.label", { topic: ref(topic), people, word });
export const hidePost = (topic: TopicId, id: string, is_hidden: boolean) =>
  call("community.hide_post", { topic: ref(topic), id, is_hidden });
export const dismissal = (topic: TopicId, person: string) =>
  call("community.dismissal", { topic: ref(topic), person });
export const dismiss = (topic: TopicId, person: string, keeps_labels: boolean) =>
  call("community.dismiss", { topic: ref(topic), person, keeps_labels });
export const newcomers = (topic: TopicId, limit: number) =>
  call("community.newcomers", { topic: ref(topic), limit });
export const hiddenIn = (topic: TopicId) => call("community.hidden", { topic: ref(topic) });
export const readAll = (query: ReadQuery) =>
  call("read.all", { ...query, topic: ref(query.topic) });
export const setTopicNickname = (topic: TopicId, nickname: string | null) =>
  call("topic.set_nickname", { topic: ref(topic), nickname });
export const invitePerson = (topic: TopicId, person: string) =>
  call("topic.invite_person", { topic: ref(topic), person });
export const leavePreview = (topic: TopicId) => call("topic.leave_preview", { topic: ref(topic) });
export const unconfirmed = (topic: TopicId) => call("topic.unconfirmed", { topic: ref(topic) });
export const leaveTopic = (topic: TopicId) => call("topic.leave", { topic: ref(topic) });
export const leftTopics = () => call("topic.left", {});
export const eraseTopic = (topic: TopicId) => call("topic.erase", { topic: ref(topic) });
export const returnAsOwner = (topic: TopicId) => call("topic.return", { topic: ref(topic) });
export const returnAlone = (topic: TopicId) => call("topic.return_alone", { topic: ref(topic) });
export const heard = (topic: TopicId) => call("topic.heard", { topic: ref(topic) });
export const undelivered = () => call("topic.undelivered", {});
export const unheard = () => call("topic.unheard", {});
export const createPrivateTopic = (name: string) =>
  call("topic.create", { name, local_name: null, spelling: name });
export const makeInvite = (topic: TopicId, once: boolean, lasts_ms: number, label: string | null) =>
  call("topic.invite", { topic: ref(topic), once, expires_at: Date.now() + lasts_ms, label });
export const saveInvite = (ticket: string) => call("save_invite", { ticket });
export const readInvite = (ticket: string) => call("ticket.preview", { ticket });
export const findSecret = (text: string) => call("find_secret", { text });
export const takeDropped = () => call("take_dropped", {});
export const takeLink = () => call("take_link", {});
export const acceptInvite = (ticket: string) => call("topic.accept", { ticket, local_name: null });
export const invites = (topic: TopicId) => call("topic.invites", { topic: ref(topic), all: true });
/** Null revokes all. */
export const revokeInvite = (topic: TopicId, invite: string | null) =>
  call("topic.revoke", { topic: ref(topic), invite, since: null });
export const members = (topic: TopicId) => call("topic.members", { topic: ref(topic) });
export const topicLog = (topic: TopicId) => call("topic.log", { topic: ref(topic) });
export const removeMember = (topic: TopicId, person: string) =>
  call("topic.remove", { topic: ref(topic), person, since: null });
export const keyRequests = () => call("topic.key_requests", {});
export const confirmKey = (topic: TopicId, person: string, words: string) =>
  call("topic.confirm", { topic: ref(topic), person, words });
export const recreateTopic = (topic: TopicId, language: Language) =>
  call("topic.remake", { topic: ref(topic), name: null, language });
export const moveOffer = (topic: TopicId) => call("topic.move_offer", { topic: ref(topic) });
export const moveToTopic = (topic: TopicId) => call("topic.move", { topic: ref(topic) });
export const undoMove = (topic: TopicId) => call("topic.undo_move", { topic: ref(topic) });
export const giveAllClear = (topic: TopicId, code: string) =>
  call("topic.all_clear", { topic: ref(topic), code });
export const endLine = (topic: TopicId) => call("topic.end_line", { topic: ref(topic) });
export const agreeToMove = (topic: TopicId, old: TopicId) =>
  call("topic.agree_to_move", { topic: ref(topic), old: ref(old) });
export const stayInTopic = (topic: TopicId) => call("topic.stay", { topic: ref(topic) });
export const skipMember = (topic: TopicId, person: string) =>
  call("topic.skip", { topic: ref(topic), person });
export const nameAdmin = (topic: TopicId, person: string) =>
  call("topic.admin", { topic: ref(topic), person });
export const rotateTopicSecret = (topic: TopicId) =>
  call("rotate_topic_secret", { topic: ref(topic) });
export const mailbox = (topic: TopicId) => call("mailbox.show", { topic: ref(topic) });
export const suggestedRelays = () => call("mailbox.suggested", {});
/** The file servers that a yes to these relays also accepts, or without any to the suggested ones. */
export const fileServersFor = (...relays: string[]) =>
  call("mailbox.file_servers", { relays: relays.filter((url) => url !== "") });
export const answerFileServers = (accept: boolean) => call("mailbox.answer_files", { accept });
/** Without relays it tries the suggested ones. */
export const addRelays = (topic: TopicId, relays: string[]) =>
  call("mailbox.add", { topic: ref(topic), relays });
export const answerMailbox = (topic: TopicId, accept: boolean, relays: string[]) =>
  call("mailbox.answer", { topic: ref(topic), accept, relays });
/** Without relays it switches the mailbox off. */
export const dropRelays = (topic: TopicId, relays: string[]) =>
  call("mailbox.drop", { topic: ref(topic), relays });
export const replaceRelays = (topic: TopicId) => call("mailbox.replace", { topic: ref(topic) });
export const dismissMailbox = (topic: TopicId) => call("mailbox.dismiss", { topic: ref(topic) });
export const revertMailbox = (topic: TopicId, browser: string) =>
  call("mailbox.revert", { topic: ref(topic), browser });
export const readPosts = (query: ReadQuery) => call("read", { ...query, topic: ref(query.topic) });
export const readFrom = (topic: TopicId, id: string, limit: number) =>
  call("read.from", { topic: ref(topic), id, limit });
export const readThread = (topic: TopicId, root: string) =>
  call("thread", { topic: ref(topic), id: root });
export const readSome = (topic: TopicId, ids: string[]) =>
  call("posts", { topic: ref(topic), ids });
export const receipts = (topic: TopicId, id: string) => call("receipts", { topic: ref(topic), id });
export const post = (
  topic: TopicId,
  text: string,
  reply_to: string | null,
  id?: string,
  timer_ms: number | null = null,
) => call("post", { topic: ref(topic), text, reply_to, timer_ms }, id);
export const setTitle = (topic: TopicId, text: string) =>
  call("topic.set_title", { topic: ref(topic), text });
export const setDescription = (topic: TopicId, text: string) =>
  call("topic.set_description", { topic: ref(topic), text });
export const setTimer = (topic: TopicId, duration_ms: number) =>
  call("topic.set_timer", { topic: ref(topic), duration_ms });
export const dismissTimerNotices = (topic: TopicId, change: string | null, unconfirmed: number) =>
  call("topic.dismiss_timer_notices", { topic: ref(topic), change, unconfirmed });
export const trustClock = (topic: TopicId) => call("topic.trust_clock", { topic: ref(topic) });
export const quote = (
  topic: TopicId,
  id: string,
  text: string,
  into: TopicId | null,
  timer_ms: number,
) => call("quote", { topic: ref(topic), id, text, into: refOrAll(into), timer_ms });
export const forward = (
  topic: TopicId,
  id: string,
  into: TopicId,
  options: Pick<Args<"forward">, "file" | "to_public" | "with_location" | "timer_ms">,
) => call("forward", { topic: ref(topic), id, into: ref(into), ...options });
export const pins = (topic: TopicId) => call("pin.list", { topic: ref(topic) });
export const setPin = (topic: TopicId, id: string, is_pinned: boolean) =>
  call("pin.set", { topic: ref(topic), id, is_pinned });
export const editPost = (topic: TopicId, id: string, text: string, request?: string) =>
  call("edit", { topic: ref(topic), id, text }, request);
export const react = (topic: TopicId, id: string, content: string, request: string) =>
  call("react.toggle", { topic: ref(topic), id, content }, request);
export const deleteEvent = (topic: TopicId, id: string, request?: string) =>
  call("delete", { topic: ref(topic), id }, request);
export const deleteAtClose = (topic: TopicId, id: string, is_pending: boolean) =>
  call("delete_at_close", { topic: ref(topic), id, is_pending });
export const search = (query: FindQuery) =>
  call("search", { ...query, topic: refOrAll(query.topic) }).catch((thrown: unknown) => {
    // A text without a word, such as "*", is a mistake in a script, but only a step on the way while somebody types.
    if (errorOf(thrown).problem.kind === "empty_query") return [];
    throw thrown;
  });
export const talk = (person: string, through_public = false) =>
  call("talk", { person, through_public });
export const markFirstMessagesSeen = (topic: TopicId, until: number) =>
  call("talk.seen", { topic: ref(topic), until });
export const requests = () => call("request.list", {});
export const sentRequests = () => call("request.sent", {});
export const acceptRequest = (id: string) => call("request.accept", { id, local_name: null });
export const declineRequest = (id: string) => call("request.decline", { id });
export const inbox = (query: InboxQuery) => call("inbox", query);
export const addBookmark = (topic: TopicId, id: string) =>
  call("bookmark.add", { topic: ref(topic), id });
export const removeBookmark = (id: string) => call("bookmark.remove", { id });
export const bookmarks = (query: BookmarkQuery) => call("bookmark.list", query);
export const readEntries = (query: EntryQuery) =>
  call("kv.list", { ...query, topic: ref(query.topic) });
export const readEntry = (topic: TopicId, key: string) =>
  call("kv.get", { topic: ref(topic), key });
export const entryHistory = (topic: TopicId, key: string, limit: number) =>
  call("kv.history", { topic: ref(topic), key, limit });
export const writeEntries = (topic: TopicId, writes: EntryForm[]) =>
  call("kv.write", { topic: ref(topic), writes });
export const attachChosen = (title: string, room: number) => call("attach_chosen", { title, room });
export const attachDropped = (room: number) => call("attach_dropped", { room });
export const pastePicture = (room: number, bytes: number[] | null) =>
  call("paste_picture", { room, bytes });
export const detach = (n: number) => call("detach", { n });
export const postFiles = (
  topic: TopicId,
  text: string,
  reply_to: string | null,
  files: FileChoice[],
  id?: string,
  timer_ms: number | null = null,
) => call("post_files", { topic: ref(topic), text, reply_to, files, timer_ms }, id);
export const postsWithFiles = (topic: TopicId, limit: number, before: string | null) =>
  call("file.list", { topic: ref(topic), limit, before });
export const lookAtFiles = (topic: TopicId, files: FileId[]) =>
  call("file.look", { topic: ref(topic), files });
export const fetchFile = (topic: TopicId, file: FileId) =>
  call("file.fetch", { topic: ref(topic), file });
export const stopFile = (topic: TopicId, file: FileId) =>
  call("file.stop", { topic: ref(topic), file });
export const keepFile = (topic: TopicId, file: FileId, is_kept: boolean) =>
  call("file.keep", { topic: ref(topic), file, is_kept });
export const forgetFile = (topic: TopicId, file: FileId) =>
  call("file.forget", { topic: ref(topic), file });
export const forgetFilesOf = (author: string) => call("file.forget_author", { author });
export const forgottenFiles = () => call("file.forgotten", {});
export const unforgetFile = (file: FileId) => call("file.unforget", { file });
export const fileUsage = () => call("file.usage", {});
export const showFilesOf = (author: string, is_shown: boolean) =>
  call("file.show_always", { author, is_shown });
export const shownAuthors = () => call("file.shown_authors", {});
export const filesOnlyHere = (topic: TopicId | null) =>
  call("file.only_here", { topic: refOrAll(topic) });
export const filesOnlyOn = (peer_id: string) => call("file.only_on", { peer_id });
export const openFile = (topic: TopicId, file: FileId, name: string) =>
  call("open_file", { topic: ref(topic), file, name });
/** The address of a video, of sound or of a GIF in a private topic. Revoke it after its use. */
export const playUrl = async (topic: TopicId, file: FileId) =>
  transport.browser?.playUrl(ref(topic), file) ??
  URL.createObjectURL(blobOf(await call("play_file", { topic: ref(topic), file })));
export const playDraft = async (n: number) => blobOf(await call("play_draft", { n }));
/** Tauri hands bytes over as an array of numbers when its faster way is closed. */
const blobOf = (bytes: ArrayBuffer) => new Blob([new Uint8Array(bytes)]);
export const saveFile = (topic: TopicId, file: FileId, name: string, title: string) =>
  call("save_file", { topic: ref(topic), file, name, title });
export const saveFiles = (topic: TopicId, files: FileId[], title: string) =>
  call("save_files", { topic: ref(topic), files, title });
export const photos = () => call("photo.list", {});
export const choosePhoto = (title: string) => call("choose_photo", { title });
export const setPhoto = (topic: TopicId | null, n: number, crop: Crop) =>
  call("set_photo", { topic: refOrAll(topic), n, crop });
export const removePhoto = (topic: TopicId | null) =>
  call("photo.remove", { topic: refOrAll(topic) });
export const isNewTopic = (topic: TopicId) => call("topic.is_new", { topic: ref(topic) });
/** Of the late posts, it clears only those in `seen`. */
export const markRead = (topic: TopicId, up_to: string, seen: string[] = []) =>
  call("mark_read", { topic: ref(topic), up_to, seen });
/** It also clears every late post up to this one. */
export const markAllRead = (topic: TopicId, up_to: string) =>
  call("mark_read", { topic: ref(topic), up_to, seen: null });
/** The most late posts that the node returns at once. */
const LATE_MAX = 1000;
export const latePosts = (topic: TopicId) =>
  call("posts.late", { topic: ref(topic), limit: LATE_MAX });
export const resend = (topic: TopicId) => call("resend", { topic: ref(topic) });
export const mute = (author: string) => call("mute", { author });
export const unmute = (author: string) => call("unmute", { author });
export const muted = () => call("muted", {});
export const peers = (topic: TopicId | null) => call("peers", { topic: refOrAll(topic) });
export const explain = (topic: TopicId) => call("explain", { topic: ref(topic) });
export const lookAgain = () => call("look_again", {});
export const checkCause = (shown: Cause | null) => call("check_cause", { shown });
export const checkDevice = () => call("check_device", {});
export const profile = (author: string) => call("profile", { author });
export const person = (author: string) => call("person", { author });
export const contacts = () => call("contact.list", {});
export const nameMarks = (authors: AuthorView[]) => call("contact.marks", { authors });
export const setNickname = (author: string, nickname: string | null) =>
  call("contact.set_nickname", { author, nickname });
export const presence = () => call("presence", {});
export const typing = (topic: TopicId, is_typing: boolean) =>
  call("typing", { topic: ref(topic), is_typing });
export const shareTyping = (is_on: boolean) => call("typing.share", { is_on });
export const shareReading = (is_on: boolean) => call("reading.share", { is_on });
export const active = (is_active: boolean) => call("active", { is_active });
export const setProfile = (name: string, about: string | null) =>
  call("set_profile", { name, about });
export const draft = (topic: TopicId, thread: string | null) =>
  call("draft.get", { topic: ref(topic), thread });
export const drafts = () => call("draft.list", {});
export const setDraft = (topic: TopicId, thread: string | null, text: string) =>
  call("draft.set", { topic: ref(topic), thread, text });
export const topicPreferences = () => call("topic.preferences", {});
export const setTopicPreferences = (
  topic: TopicId,
  is_muted: boolean | null,
  notify: NotifyLevel | null,
) => call("topic.set_preferences", { topic: ref(topic), is_muted, notify });
export const muteTopicFor = (topic: TopicId, duration_ms: number) =>
  call("topic.mute_for", { topic: ref(topic), duration_ms });
export const markTopicUnread = (topic: TopicId, is_marked: boolean) =>
  call("topic.mark_unread", { topic: ref(topic), is_marked });
export const markInboxRead = (ids: string[], until: number | null) =>
  call("inbox.mark_read", { ids, until });
export const ownDevices = () => call("device.list", {});
export const renameDevice = (peer_id: string, name: string) =>
  call("device.rename", { peer_id, name });
export const removeDevice = (peer_id: string, loss: Loss) =>
  call("device.remove", { peer_id, loss });
export const showPairing = (kind: DeviceKind) => call("pairing.show", { kind });
export const operationResult = (id: number) => call("operation.result", { id });
export const allowOperation = (id: number) => call("operation.allow", { id });
export const cancelOperation = (id: number) => call("operation.cancel", { id });
export const acceptPairing = (ticket: string) => call("accept_pairing", { ticket });
export const pairAgain = (ticket: string) => call("pair_again", { ticket });
export const eraseProfile = () => call("erase_profile", {});
export const startOver = () => call("start_over", {});
export const closeWindow = (choice: CloseChoice | null) => call("close_window", { choice });
export const setupProgress = () => call("setup_progress", {});
export const cancelSetup = () => call("cancel_setup", {});
export const backups = () => call("backups", {});
export const backupLacks = (since: number) => call("backup.lacks", { since });
export const ownerKeys = () => call("owner_keys", {});
export const moveOwnerKey = (topic: TopicId, file: string, passphrase: string) =>
  call("move_owner_key", { topic: ref(topic), file, passphrase });
export const withOwnerKey = (
  topic: TopicId,
  file: string,
  passphrase: string,
  act: OwnerAct,
  person: string,
) => call("use_owner_key", { topic: ref(topic), file, passphrase, act, person });
export const chooseFile = (title: string, purpose: FilePurpose, suggested: string) =>
  call("choose_file", { title, purpose, suggested });
export const startBackup = (file: string, passphrase: string, all_files: boolean) =>
  call("backup.start", { file, passphrase, all_files });
export const startBackupCheck = (file: string, passphrase: string) =>
  call("backup.check", { file, passphrase });
export const startExport = (topic: TopicId, folder: string, language: Language) =>
  call("export.start", { topic: ref(topic), folder, language });
export const unsavedTopics = () => call("backup.unsaved", {});
export const declineBackups = () => call("backup.decline", {});
export const autoBackups = () => call("backup.auto", {});
export const startAutoBackups = (folder: string, passphrase: string) =>
  call("backup.auto_on", { folder, passphrase });
export const stopAutoBackups = () => call("backup.auto_off", {});
export const openBackup = (file: string, passphrase: string) =>
  call("open_backup", { file, passphrase });
export const restoreBackup = (lost: string[], loss: Loss) => call("restore_backup", { lost, loss });
export const settings = () => call("settings", {});
export const changeSettings = (change: SettingsChange) => call("change_settings", { change });
export const openLink = (address: string) => call("open_link", { address });
export const openLogFolder = () => call("open_log_folder", {});
export const openDataFolder = () => call("open_data_folder", {});
export const addBrowser = (reach: "network" | "anywhere") =>
  call("web.add", { name: null, reach, asks: true });
export const browserOffer = (id: number) => call("web.offer", { id });
export const answerBrowser = (id: number, is_allowed: boolean) =>
  call("web.answer", { id, is_allowed });
export const endBrowserCodes = () => call("web.end_codes", {});
export const browsers = () => call("web.list", {});
export const renameBrowser = (id: string, name: string) =>
  call("web.rename", { browser: id, name });
export const removeBrowser = (id: string, close_invites: boolean) =>
  call("web.remove", { browser: id, close_invites });
