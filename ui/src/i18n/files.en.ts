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
    video: "Sent without place and camera.",
    unchanged: (size: string) => `Sent as it is, ${size}.`,
    withPlace: (size: string) => `Sent as it is, ${size}, with the place where it was taken.`,
  },
  hasPlace: "This picture says where it was taken.",
  videoHasPlace: "This video says where it was taken.",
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

  backup: {
    help: "A backup holds the files that you posted from this device and those that you keep. Other files are fetched again from members who still have them.",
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
    parts: (own: string, kept: string, previews: string) =>
      `Yours: ${own}. Kept: ${kept}. Previews: ${previews}.`,
    onlyHere: (n: number) => `No other device is known to have ${files(n)} of yours.`,
    ceiling: "Ceiling",
    noCeiling: "None",
    ceilingHelp:
      "At the ceiling, the files that you looked at longest ago go first. Kept files stay, and so do yours until two other devices have them.",
    fetch: "Fetch without asking",
    modes: { auto: "Small files", all: "Everything", asked: "Nothing" },
    modeHelp: {
      auto: "Up to 10 MiB in private topics. In public topics up to 4 MiB when you see the post, but not from newcomers. Less on a metered connection.",
      all: "For an archive. Never the files of muted people.",
      asked: "Each picture and file waits for your click.",
    },
    carry: "Hold small files for others",
    carryHelp:
      "Then a picture still arrives after its author has gone. This device may hold and pass on files that you never looked at.",
    forgotten: "Forgotten files",
    forgottenHelp: "This device never fetches, shows or passes them on.",
    noneForgotten: "None.",
  },
};
