// What only the layout of a phone says, in English. Names come in isolated.
import { grouped } from "../domain/time";

export const phoneEn = {
  tabs: "Main pages",
  you: "You",
  topicExample: "Type a topic name",
  chooseTopic: "Choose a topic from the list.",
  backWithUnread: (n: number) => `Back, ${grouped(n)} unread elsewhere`,
  headcount: (people: number, online: number) =>
    `${grouped(people)} ${people === 1 ? "person" : "people"}${online === 0 ? "" : ` · ${grouped(online)} online`}`,
  /** In the empty composer. */
  readers: {
    public: "Public: anyone can read",
    talk: (name: string) => `For you and ${name}`,
    members: (n: number) => (n < 2 ? "For the members" : `For the ${grouped(n)} members`),
  },
  waitsFor: (names: string) => `Waiting for ${names}`,
  save: { loading: "Downloading…", ready: "Ready to save" },
  largeVideo: (size: string) =>
    `This video is ${size}. From here it may load slowly, and delay your messages.`,
  playAnyway: "Play anyway",
};
