// What is on screen: topic, tab, panel, thread, search, overlay. Owns no data of these.
import { create, type StateCreator } from "zustand";
import type { PostFile } from "../../domain/files";
import type {
  AppError,
  AuthorView,
  ChosenPhoto,
  EntryView,
  FileView,
  TicketPreview,
  InviteView,
  KeyRequestView,
  LinkPreview,
  PostView,
  FoundSecret,
  TopicId,
} from "../../ipc/bindings";
import { keep, kept } from "./storage";
import { isPhone } from "./device";
import { hasUnsavedSettings } from "./unsaved";

export type Tab = "timeline" | "entries" | "connection";
export type SettingsGroup =
  | "you"
  | "devices"
  | "browser"
  | "keyring"
  | "network"
  | "finding"
  | "appearance"
  | "notifications"
  | "privacy"
  | "files"
  | "about";
/** How a topic comes into the list: by its name, newly made, or by an invite. */
export type Adding = "public" | "private" | "invite";
/** A quote that came back, with the reason. */
export type UnsentQuote = {
  words: string;
  into: TopicId;
  error: AppError | null;
  secret: FoundSecret | null;
};
export type CommunityList = "members" | "newcomers" | "hidden" | "all";
/** The dialogs about a joined public topic. */
export type CommunityOverlay =
  | { kind: "topic-code" | "found" | "about" | "founder" | "add-moderator"; topic: TopicId }
  | { kind: "dismiss"; topic: TopicId; person: AuthorView }
  | { kind: "community"; topic: TopicId; list: CommunityList };
export type Overlay =
  | CommunityOverlay
  /** A link to a public topic before it is used. */
  | { kind: "join-link"; link: string; preview: LinkPreview }
  /** Finds a person or a topic, or leads to a new one. */
  | { kind: "pencil" }
  /** To a person with whom the user has no talk yet. */
  | { kind: "first-message"; person: AuthorView }
  /** With `name` and `error` after a join by name has failed elsewhere. */
  | { kind: "join"; as: Adding; name?: string; error?: AppError }
  | { kind: "palette" }
  | { kind: "shortcuts" }
  | { kind: "leave"; topic: TopicId }
  /** With `taken` if the topic is new, and the user has another one of that name. */
  | { kind: "rename"; topic: TopicId; taken?: string }
  /** Sets the title and the description that all members see. */
  | { kind: "title"; topic: TopicId }
  | { kind: "export"; topic: TopicId }
  /** Asks whether a request to talk may go through a public topic after a theft. */
  | { kind: "through-public"; person: AuthorView; text: string }
  | { kind: "rename-person"; author: AuthorView }
  /** Deletes a private topic that this device is not in. */
  | { kind: "erase"; topic: TopicId }
  | { kind: "discard"; leave: () => void }
  /** Joins a private topic again with its owner key. */
  | { kind: "return"; topic: TopicId }
  | { kind: "return-alone"; topic: TopicId }
  /** Moves to a topic that replaces another, or back from it. */
  | { kind: "move" | "undo-move"; topic: TopicId }
  /** One of this person's devices, by its endpoint. */
  | { kind: "rename-device" | "remove-device"; peer: string }
  | { kind: "pair-again" | "erase-profile" }
  /** Signs in a phone or another browser. */
  | { kind: "browsers" }
  /** Asks whether kukuri should keep running without its window. */
  | { kind: "closing" }
  /** An invite before it is used. Its text is a secret. */
  | { kind: "check-invite"; ticket: string; claims: TicketPreview }
  /** In a private topic: its invites, what was changed, and a new key. */
  | { kind: "invite"; topic: TopicId }
  | { kind: "changes" | "words" | "new-key"; topic: TopicId }
  | { kind: "mailbox"; topic: TopicId }
  | { kind: "timer"; topic: TopicId }
  /** A member of a private topic, who is removed or made an admin. */
  | { kind: "remove" | "admin"; topic: TopicId; pubkey: string }
  /** A member who lost a device, and whose new key is confirmed. */
  | { kind: "confirm-key"; request: KeyRequestView }
  /** Somebody who left a private topic, and whose member key is removed. */
  | { kind: "remove-left"; topic: TopicId; author: AuthorView }
  /** What became of a removal, by its entry in the log, with the invites that it ended. */
  | { kind: "removed"; topic: TopicId; id: string; invites: readonly InviteView[] }
  /** A post that is to be shown again. */
  | { kind: "quote"; topic: TopicId; post: PostView; unsent?: UnsentQuote }
  /** With `file`, only that one is forwarded. */
  | { kind: "forward"; topic: TopicId; post: PostView; file: FileView | null }
  | { kind: "post-details"; topic: TopicId; post: PostView }
  /** The large view, and what its arrows go through. */
  | { kind: "picture"; topic: TopicId; first: PostFile; walks: "post" | "gallery" }
  | { kind: "forget-file"; topic: TopicId; file: FileView }
  /** Crops a picture to the photo of a private topic, or with null to the user's own. */
  | { kind: "photo"; topic: TopicId | null; chosen: ChosenPhoto }
  /** The card of a person. */
  | { kind: "person"; author: AuthorView }
  /** A web address that a post names, before it is opened. */
  | { kind: "link"; address: string }
  /** Writes a key: one that is new, or one whose last write was read. */
  | { kind: "entry"; topic: TopicId; key: string; base: EntryView | null }
  | { kind: "delete-entry"; topic: TopicId; base: EntryView };

type ViewStore = {
  screen: "topic" | "home" | "bookmarks" | "search" | "settings";
  topic: TopicId | null;
  tab: Tab;
  /** The right panel, where it stands beside the rest or was opened over it. */
  isPanelOpen: boolean;
  /** The inbox, which takes the place of the panel beside any view. */
  isInboxOpen: boolean;
  /** The topic list, where the window is too narrow to show it always. */
  isListOpen: boolean;
  isThreadOpen: boolean;
  /** Null until one is chosen. A phone then shows their list. */
  settingsGroup: SettingsGroup | null;
  overlay: Overlay | null;
  /** Grows whenever something was chosen or closed, and the composer is to have the focus. */
  turn: number;
  openTopic: (topic: TopicId | null) => void;
  openTab: (tab: Tab) => void;
  openSettings: (group?: SettingsGroup) => void;
  openSearch: () => void;
  openHome: () => void;
  openBookmarks: () => void;
  setInbox: (isOpen: boolean) => void;
  backToTopic: () => void;
  setPanel: (isOpen: boolean) => void;
  setList: (isOpen: boolean) => void;
  setThread: (isOpen: boolean) => void;
  setOverlay: (overlay: Overlay | null) => void;
};

const isName = (value: unknown): value is string => typeof value === "string";

/** The topic that was on screen when the last window was closed. */
export const lastTopic = (): string => kept("topic", isName, "");

/** Whether something is open that Escape closes before it does anything else. */
export function hasOpen(): boolean {
  const { isListOpen, isThreadOpen, isPanelOpen, isInboxOpen } = useView.getState();
  return isListOpen || isThreadOpen || ((isPanelOpen || isInboxOpen) && window.innerWidth < WIDE);
}

/** From this width on the panel stands beside the rest. */
export const WIDE = 1100;

/** The settings that are on screen. A phone shows their list while none are chosen. */
const settingsOn = ({ screen, settingsGroup }: ViewStore) =>
  screen === "settings" ? (settingsGroup ?? (isPhone() ? null : "you")) : null;

/** Makes every way out of the settings ask first while they have unsaved text: a key, a click, or Back. */
const guarded =
  (creator: StateCreator<ViewStore>): StateCreator<ViewStore> =>
  (set, get, store) => {
    store.setState = (change) => {
      const next = { ...get(), ...(typeof change === "function" ? change(get()) : change) };
      const leave = () => {
        set({ overlay: null });
        set(change);
      };
      const isLeaving = settingsOn(get()) !== null && settingsOn(next) !== settingsOn(get());
      set(isLeaving && hasUnsavedSettings() ? { overlay: { kind: "discard", leave } } : change);
    };
    return creator(store.setState, get, store);
  };

export const useView = create<ViewStore>(
  guarded((set, get) => ({
    screen: "topic",
    topic: null,
    tab: "timeline",
    isPanelOpen: window.innerWidth >= WIDE,
    isInboxOpen: false,
    isListOpen: false,
    isThreadOpen: false,
    settingsGroup: null,
    overlay: null,
    turn: 0,
    openTopic: (topic) => {
      const isOther = topic !== get().topic;
      set({
        screen: "topic",
        isPanelOpen: get().isPanelOpen && window.innerWidth >= WIDE,
        isInboxOpen: get().isInboxOpen && window.innerWidth >= WIDE,
        topic,
        isListOpen: false,
        overlay: null,
        turn: get().turn + 1,
        ...(isOther ? { tab: "timeline", isThreadOpen: false } : {}),
      });
    },
    openTab: (tab) => {
      const isPanelOpen = get().isPanelOpen && window.innerWidth >= WIDE;
      set({ screen: "topic", tab, isThreadOpen: false, isPanelOpen, turn: get().turn + 1 });
    },
    openSettings: (group) => {
      set({ screen: "settings", overlay: null, isListOpen: false, settingsGroup: group ?? null });
    },
    openSearch: () => {
      set({ screen: "search", overlay: null, isListOpen: false, isThreadOpen: false });
    },
    openHome: () => {
      const isInboxOpen = get().isInboxOpen && window.innerWidth >= WIDE;
      set({ screen: "home", overlay: null, isListOpen: false, isThreadOpen: false, isInboxOpen });
    },
    openBookmarks: () => {
      const isInboxOpen = get().isInboxOpen && window.innerWidth >= WIDE;
      set({
        screen: "bookmarks",
        overlay: null,
        isListOpen: false,
        isThreadOpen: false,
        isInboxOpen,
      });
    },
    setInbox: (isInboxOpen) => {
      set({ isInboxOpen, isListOpen: false, turn: get().turn + (isInboxOpen ? 0 : 1) });
    },
    backToTopic: () => {
      set({ screen: "topic", isThreadOpen: false, turn: get().turn + 1 });
    },
    setPanel: (isPanelOpen) => {
      set({ isPanelOpen, isInboxOpen: false, turn: get().turn + 1 });
    },
    setList: (isListOpen) => {
      set({ isListOpen, turn: get().turn + (isListOpen ? 0 : 1) });
    },
    setThread: (isThreadOpen) => {
      set({ isThreadOpen, turn: get().turn + (isThreadOpen ? 0 : 1) });
    },
    setOverlay: (overlay) => {
      set({ overlay });
    },
  })),
);

useView.subscribe(({ topic }, before) => {
  if (topic !== null && topic !== before.topic) keep("topic", topic);
});

/** Delays `act` while a dialog is open, so that what the user typed there stays. */
export function whenNoDialogIsOpen(act: () => void): void {
  const isFree = () => useView.getState().overlay === null;
  if (isFree()) {
    act();
    return;
  }
  const stop = useView.subscribe(() => {
    if (!isFree()) return;
    stop();
    // The user may open a topic next, which closes every dialog.
    setTimeout(() => {
      whenNoDialogIsOpen(act);
    });
  });
}
