// Stand-ins for the components of secondary.ts. That script is read with the secondary screens.
import { deferScript } from "./deferScript";

const { load, deferred } = deferScript(() => import("./secondary"));

export const loadComponents = load;

export const ContextMenu = deferred((components) => components.MenuAtPoint);
export const EmojiPicker = deferred((components) => components.EmojiPicker);
export const Floating = deferred((components) => components.Floating);
export const PostSheet = deferred((components) => components.PostSheet);
export const Receipts = deferred((components) => components.Receipts);
export const Recorder = deferred((components) => components.Recorder);
export const Tiles = deferred((components) => components.Tiles);
export const VoiceDraft = deferred((components) => components.VoiceDraft);
