// The components that the first posts do not need. They are a script of their own: see deferred.ts.
export { Tiles } from "./files/Tiles";
export { Recorder, VoiceDraft } from "./media/Recorder";
export { PostSheet } from "./post/PostSheet";
