// What the window says about pictures and files, in English.
import { grouped } from "../domain/time";

const files = (n: number) => `${grouped(n)} ${n === 1 ? "file" : "files"}`;

export const filesEn = {
  title: "Photos and files",
  /** Names a button that stands beside many like it. */
  of: (act: string, name: string) => `${act}: ${name}`,
  more: "More",

  // The composer.
  attach: "Attach photos or files",
  attachMore: "Attach more",
  attached: "Attached files",
  dropHere: "Drop to attach",
  reading: "Reading…",
  remove: "Remove",
  described: (name: string) => `${name}, described`,
  describePicture: "Describe this photo",
  describeFile: "Describe this file",
  describeHelp: "for search, and for people who cannot see it",
  unchanged: "Send original",
  sent: {
    picture: "Sent smaller, without location or camera details.",
    withoutMetadata: "Sent without location or camera details.",
    withoutLocation: "Sent without location. Camera details and time stay.",
    unchanged: (size: string) => `Sent as it is, ${size}.`,
    withLocation: (size: string) => `Sent as it is, ${size}, with its location.`,
  },
  hasLocation: "This photo includes its location.",
  videoHasLocation: "This video includes its location.",
  fileHasLocation: "This file includes a location.",
  withLocation: "Send with location",
  withoutLocation: "Remove location",
  notAttached: "Could not attach",
  refused: (name: string) => `Could not attach ${name}`,

  // In a post.
  /** Stands for the files of a post without words. */
  counted: {
    picture: (n: number) => (n === 1 ? "Photo" : `${grouped(n)} photos`),
    video: (n: number) => (n === 1 ? "Video" : `${grouped(n)} videos`),
    audio: (n: number) => (n === 1 ? "Audio message" : files(n)),
    other: files,
  },
  showPicture: "Show photo",
  smallCopy: "Small copy",
  showAlways: "Always show this person’s photos",
  morePictures: (n: number) => `${grouped(n)} more`,
  progress: (have: string, size: string) => `${have} of ${size}`,
  from: (n: number) => `from ${grouped(n)} ${n === 1 ? "member" : "members"}`,
  waitsFor: (name: string) => `Waiting for ${name}`,
  why: {
    nobody: "Nobody who is online has it.",
    relayed: "Too large for this connection. Waiting for a direct one.",
    no_room: "There is not enough space on this device.",
    not_stored: "Could not save it on this device.",
    evicted: "No longer on this device.",
    left: "Not available, because you have left the topic.",
    forgotten: "You blocked this file.",
  },
  external: "A file on another server",
  kinds: {
    picture: "Photo",
    video: "Video",
    audio: "Audio",
    pdf: "PDF",
    text: "Text",
    other: "File",
  },
  heldBy: (n: number) =>
    n === 0 ? "only here" : `on ${grouped(n)} other ${n === 1 ? "device" : "devices"}`,
  unconfirmed: (claim: string, since: string) => `${claim} (not confirmed since ${since})`,
  fetch: "Download",
  stop: "Stop",
  open: "Open",
  saveAs: "Save as",
  keep: "Keep on this device",
  unkeep: "Stop keeping",
  kept: "kept",
  saved: (name: string) => `${name} is saved.`,
  notFetched: "Could not download",
  notStopped: "Could not stop the download",
  notOpened: "Could not open",
  entryReplaced: (name: string) => `The key holds the file ${name}. Your text replaces it.`,

  // Forgetting.
  forget: "Block this file",
  forgetDo: "Delete and block",
  forgetMeans:
    "This device deletes it, and never downloads, shows or passes it on again, whoever sends it. Others keep their copies. You can allow it again in the settings.",
  onlyCopy: "No other device is known to have it. It may be gone for good.",
  maybeOnlyCopy: (since: string) =>
    `The copies on other devices are not confirmed since ${since}. It may be gone for good.`,
  forgetTheirs: "Delete and block their files",
  forgotOf: (n: number, name: string) =>
    n === 0 ? `There are no files from ${name}.` : `Deleted and blocked ${files(n)} from ${name}.`,
  notForgotten: "Could not block",

  // The large view and the gallery.
  viewer: "Photo viewer",
  position: (n: number, all: number, hasMore: boolean) =>
    `${grouped(n)} of ${grouped(all)}${hasMore ? "+" : ""}`,
  previous: "Previous photo",
  next: "Next photo",
  zoomIn: "Enlarge",
  zoomOut: "Fit to screen",
  tabs: { pictures: "Photos", files: "Files" },
  none: "None yet.",
  older: "Show older",

  photo: {
    title: "Your photo",
    help: "People in your private topics and direct messages see it. Everybody else sees a pattern.",
    choose: "Choose a photo",
    change: "Change the photo",
    topicTitle: "The topic’s photo",
    square: "Crop area",
    squareHelp: "Drag the photo, or move the square with the arrow keys. Plus and minus zoom.",
    zoom: "Zoom",
    zoomIn: "Zoom in",
    zoomOut: "Zoom out",
    seenBy: "People in your private topics and direct messages see it.",
    topicSeenBy: "The members of this topic see it.",
    use: "Use this photo",
    remove: "Remove the photo",
    notChanged: "Could not change the photo",
  },

  only: {
    here: (n: number, size: string) =>
      `No other device is known to have ${files(n)} (${size}). Unless a backup has ${n === 1 ? "it, it is" : "them, they are"} gone for good.`,
    there: (n: number, size: string) =>
      `${files(n)} of yours (${size}) may exist only on that device. If you still have it, make a backup on it first.`,
    unknown: "kukuri cannot tell which files have no other copy.",
  },

  backup: {
    help: "A backup holds the files of private topics, your own files and those that you keep, as far as they are on this device.",
    all: "Add everybody’s files in public topics",
    others: (n: number, size: string) => `Other files in the backup: ${grouped(n)} (${size})`,
    included: (n: number, size: string) => `Your own and kept files: ${grouped(n)} (${size})`,
    left_out: (n: number, size: string) =>
      `Other files, not in the backup: ${grouped(n)} (${size})`,
    missing: (n: number, size: string) =>
      `Own or kept files that were not yet fetched, missing or damaged, not in the backup: ${grouped(n)} (${size})`,
  },

  settings: {
    room: "Storage on this device",
    used: (n: number, size: string, ceiling: string | null) =>
      `${size}${ceiling === null ? "" : ` of ${ceiling}`}, in ${files(n)}`,
    parts: {
      own: (size: string) => `Yours: ${size}`,
      kept: (size: string) => `Kept: ${size}`,
      private: (size: string) => `Others in private topics: ${size}`,
      public: (size: string) => `Others in public topics: ${size}`,
      preview: (size: string) => `Previews: ${size}`,
    },
    pausedSign: "Automatic downloads have stopped, because the disk is getting full.",
    paused:
      "More files would exceed the room that is left free on the disk, so kukuri downloads only those that you ask for. It goes on by itself when you make room on the disk, or block large files that you do not need.",
    nearlyFullSign: (size: string, ceiling: string) =>
      `Files take ${size} of ${ceiling}. See what you can do.`,
    nearlyFull:
      "Files are near the storage limit. At the limit, kukuri removes other people’s files from this device, also those of private topics. Raise the limit below, set it to Automatic, or block large files that you do not need.",
    lastCopies: (size: string) =>
      `${size} are from people who are no longer in their topic, and may be the last copies. What passes half of the limit is removed. Raise the limit, or switch automatic backups on.`,
    nearlyFullOnNode:
      "Files are near the storage limit. At the limit, your computer removes other people’s files, also those of private topics. There, raise or unset storage.files_bytes_max. Or block large files that you do not need.",
    onlyHere: (n: number) => `No other device is known to have ${files(n)} of yours.`,
    ceiling: "Storage limit",
    automatic: "Automatic",
    automaticHelp:
      "Files of private topics always stay. Automatic downloads stop when files would exceed the room that is left free. Other people’s files of public topics may take 5 GB.",
    noCeiling: "None",
    noCeilingHelp: "Nothing is removed to make room. Files may fill the disk until 1 GB is left.",
    ceilingHelp:
      "At the limit, previews go first, then other people’s files of public topics, and last those of private topics. Your own and kept files always stay.",
    fetch: "Download automatically",
    modes: {
      auto: "Up to a limit",
      private: "Everything in private topics",
      all: "Everything",
      asked: "Nothing",
    },
    modeHelp: {
      auto: "Up to 100 MB in private topics. In public topics up to 4 MB when you see the message, and only from your contacts. Less through a relay or on a metered connection.",
      private:
        "Makes this device an archive of your private topics, also of muted people’s files. Public topics keep their limit.",
      all: "Also strangers’ files in public topics. Never the files of muted people.",
      asked: "Photos and files download only when you ask.",
    },
    carry: "Hold small files for others",
    carryHelp:
      "Then a photo still arrives after its sender has gone offline. This device may hold and pass on files of your contacts that you never looked at.",
    shown: "People whose photos always show",
    shownHelp: "In public topics, their photos load automatically, as those of your contacts do.",
    forgotten: "Blocked files",
    forgottenHelp: "This device never downloads, shows or passes them on.",
    noneForgotten: "None.",
  },
};
