// What the page says about drafts, waiting messages and shares, in English.
import { grouped } from "../domain/time";

const files = (n: number) => `${grouped(n)} ${n === 1 ? "file" : "files"}`;

export const outboxEn = {
  caption: "Add a caption",
  camera: "Take a photo",
  asPosts: (n: number) => `Will be sent as ${grouped(n)} messages.`,
  leftOut: (n: number, most: number) =>
    `You can send ${files(most)} at once. ${files(n)} ${n === 1 ? "was" : "were"} left out.`,
  cancel: "Cancel sending",
  edit: "Edit before sending",
  discard: "Discard",
  waiting: "Waiting",
  draft: "Draft",
  notSent: "Not sent",
  failed: "Could not send a message",
  share: {
    title: "Share with",
    help: "It becomes a draft. Nothing is sent until you send it.",
  },
};
