// The components that the first posts do not need. They are a script of their own: see deferred.ts.
export { Tiles } from "./files/Tiles";
export { Recorder, VoiceDraft } from "./media/Recorder";
export { PostSheet } from "./post/PostSheet";
export { EmojiPicker } from "./EmojiPicker";
export { MenuAtPoint } from "./MenuAtPoint";
export { Floating } from "./Popover";
export { Receipts } from "./post/Receipts";
