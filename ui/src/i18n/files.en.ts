// What the window says about pictures and files, in English.
import { grouped } from "../domain/time";

const files = (n: number) => `${grouped(n)} ${n === 1 ? "file" : "files"}`;

export const filesEn = {
  title: "Pictures and files",
  /** Names a button that stands beside many like it. */
  of: (act: string, name: string) => `${act}: ${name}`,
  more: "More",

  // The composer.
  attach: "Attach pictures or files",
  attachMore: "Attach more",
  attached: "Attached files",
  dropHere: "Drop to attach",
  reading: "Reading…",
  remove: "Remove",
  described: (name: string) => `${name}, described`,
  describePicture: "Describe this picture",
  describeFile: "Describe this file",
  describeHelp: "for search, and for people who cannot see it",
  unchanged: "Unchanged",
  sent: {
    picture: "Sent smaller, without place and camera.",
    withoutMetadata: "Sent without place and camera.",
    withoutPlace: "Sent without place. Camera and time stay.",
    unchanged: (size: string) => `Sent as it is, ${size}.`,
    withPlace: (size: string) => `Sent as it is, ${size}, with the place where it was taken.`,
  },
  hasPlace: "This picture says where it was taken.",
  videoHasPlace: "This video says where it was taken.",
  fileHasPlace: "This file says where it was made.",
  withPlace: "Send with the place",
  withoutPlace: "Leave the place out",
  notAttached: "Not attached",
  refused: (name: string) => `${name} was not attached`,
  leftOut: (n: number, most: number) =>
    `A post takes ${files(most)}. ${files(n)} ${n === 1 ? "was" : "were"} left out.`,
  tooMany: (most: number) => `A post takes ${files(most)}. Remove the others.`,
  tooLargeToPaste: "This file is too large to paste. Drop it, or use the clip.",
  preparing: (n: number) => `Preparing ${files(n)}…`,

  // In a post.
  withoutText: "A picture or file",
  showPicture: "Show picture",
  showAlways: "Always show this person’s pictures",
  morePictures: (n: number) => `${grouped(n)} more`,
  progress: (have: string, size: string) => `${have} of ${size}`,
  from: (n: number) => `from ${grouped(n)} ${n === 1 ? "member" : "members"}`,
  waitsFor: (name: string) => `Waits for ${name}`,
  why: {
    nobody: "Nobody who is online has it.",
    relayed: "Too large for a relay. It waits for a direct path.",
    no_room: "There is no room for it on this device.",
    not_stored: "Storing it failed. The log says why.",
    evicted: "Not here any more.",
    left: "Not here, and you have left the topic.",
    forgotten: "Forgotten here.",
  },
  external: "A file on another server",
  cannotBeShown: "It cannot be shown.",
  kinds: {
    picture: "Picture",
    video: "Video",
    audio: "Sound",
    pdf: "PDF",
    text: "Text",
    other: "File",
  },
  heldBy: (n: number) =>
    n === 0 ? "only here" : `on ${grouped(n)} other ${n === 1 ? "device" : "devices"}`,
  unconfirmed: (claim: string, since: string) => `${claim} (not confirmed since ${since})`,
  fetch: "Fetch",
  stop: "Stop",
  open: "Open",
  saveAs: "Save as",
  keep: "Keep on this device",
  unkeep: "Stop keeping",
  kept: "kept",
  saved: (name: string) => `${name} is saved.`,
  notFetched: "Not fetched",
  notStopped: "Not stopped",
  notOpened: "Not opened",
  entryReplaced: (name: string) => `The entry holds the file ${name}. Your text replaces it.`,

  // Forgetting.
  forget: "Forget this file here",
  forgetDo: "Forget",
  forgetMeans:
    "This device removes it, and never fetches, shows or passes it on again, whoever posts it. Others keep their copies. You can allow it again in the settings.",
  onlyCopy: "No other device is known to have it. It may be gone for good.",
  maybeOnlyCopy: (since: string) =>
    `The copies on other devices are not confirmed since ${since}. It may be gone for good.`,
  forgetTheirs: "Forget their files",
  forgotOf: (n: number, name: string) =>
    n === 0 ? `There are no files of ${name} to forget.` : `Forgot ${files(n)} of ${name}.`,
  notForgotten: "Not forgotten",

  // The large view and the gallery.
  viewer: "Large view",
  place: (n: number, all: number, hasMore: boolean) =>
    `${grouped(n)} of ${grouped(all)}${hasMore ? "+" : ""}`,
  previous: "Previous picture",
  next: "Next picture",
  zoomIn: "Enlarge",
  zoomOut: "Fit to the window",
  tabs: { pictures: "Pictures", files: "Files" },
  none: "None yet.",
  older: "Show older",

  photo: {
    title: "Your photo",
    help: "People in your private topics and talks see it. Everybody else sees the cloth.",
    choose: "Choose a photo",
    change: "Change the photo",
    topicTitle: "The topic’s photo",
    square: "The part that shows",
    squareHelp: "Drag the picture, or move the square with the arrow keys. Plus and minus zoom.",
    zoom: "Zoom",
    zoomIn: "Zoom in",
    zoomOut: "Zoom out",
    seenBy: "People in your private topics and talks see it.",
    topicSeenBy: "The members of this topic see it.",
    use: "Use this photo",
    keepCloth: "Keep the cloth",
    backToCloth: "Back to the cloth",
    remove: "Remove the photo",
    notChanged: "The photo was not changed",
  },

  only: {
    here: (n: number, size: string) =>
      `No other device is known to have ${files(n)} (${size}). Unless a backup has ${n === 1 ? "it, it is" : "them, they are"} gone for good.`,
    there: (n: number, size: string) =>
      `${files(n)} of yours (${size}) may exist only on that device. If you still have it, make a backup on it first.`,
    unknown: "kukuri cannot tell which files have no other copy.",
  },

  backup: {
    help: "A backup holds your own files and those that you keep, as far as they are on this device. Unless you add everybody’s, the others come back only from members who still have them.",
    all: "Add everybody’s pictures and files",
    others: (n: number, size: string) => `Other files in the backup: ${grouped(n)} (${size})`,
    included: (n: number, size: string) => `Your own and kept files: ${grouped(n)} (${size})`,
    left_out: (n: number, size: string) =>
      `Other files, not in the backup: ${grouped(n)} (${size})`,
    missing: (n: number, size: string) =>
      `Own or kept files that were missing or damaged, not in the backup: ${grouped(n)} (${size})`,
  },

  settings: {
    room: "Room on this device",
    used: (n: number, size: string, ceiling: string | null) =>
      `${size}${ceiling === null ? "" : ` of ${ceiling}`}, in ${files(n)}`,
    parts: {
      own: (size: string) => `Yours: ${size}`,
      kept: (size: string) => `Kept: ${size}`,
      private: (size: string) => `Others in private topics: ${size}`,
      public: (size: string) => `Others in public topics: ${size}`,
      preview: (size: string) => `Previews: ${size}`,
    },
    nearlyFullSign: (size: string, ceiling: string) =>
      `Files take ${size} of ${ceiling}. See what you can do.`,
    nearlyFull:
      "Files are near the ceiling. At the ceiling, kukuri removes other people’s files from this device, also those of private topics. Raise the ceiling below, make a backup with everybody’s files, or forget large files that you do not need.",
    nearlyFullOnNode:
      "Files are near the ceiling. At the ceiling, your node removes other people’s files, also those of private topics. On its device, raise storage.files_bytes_max or run kukuri backup with --all-files. Or forget large files that you do not need.",
    onlyHere: (n: number) => `No other device is known to have ${files(n)} of yours.`,
    ceiling: "Ceiling",
    noCeiling: "None",
    ceilingHelp:
      "At the ceiling, previews go first, then other people’s files of public topics, and last those of private topics. Your own and kept files always stay.",
    fetch: "Fetch without asking",
    modes: {
      auto: "Up to a limit",
      private: "All of private topics",
      all: "Everything",
      asked: "Nothing",
    },
    modeHelp: {
      auto: "Up to 100 MiB in private topics. In public topics up to 4 MiB when you see the post, and only from your contacts. Less through a relay or on a metered connection.",
      private:
        "Makes this device an archive of your private topics, also of muted people’s files. Public topics keep their limit.",
      all: "Also strangers’ files in public topics. Never the files of muted people.",
      asked: "Each picture and file waits for your click.",
    },
    carry: "Hold small files for others",
    carryHelp:
      "Then a picture still arrives after its author has gone. This device may hold and pass on files of your contacts that you never looked at.",
    shown: "People whose pictures always show",
    shownHelp:
      "In public topics, their pictures come without a click, as those of your contacts do.",
    forgotten: "Forgotten files",
    forgottenHelp: "This device never fetches, shows or passes them on.",
    noneForgotten: "None.",
  },
};
