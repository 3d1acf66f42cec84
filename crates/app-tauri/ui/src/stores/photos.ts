// The photos of people and private topics. The node lists only those that it may show.
import { create } from "zustand";
import { paced, type Paced } from "../domain/pace";
import * as ipc from "../ipc";
import type { TopicFile, TopicId } from "../ipc/bindings";
import { attempt } from "./files";

const REFRESH_MS = 1000;

type PhotoStore = {
  /** The address of each photo, by public key or by topic id. */
  people: ReadonlyMap<string, string>;
  topics: ReadonlyMap<TopicId, string>;
  refresh: Paced;
  /** Lets the user choose the photo of a private topic, or with null their own. */
  choose: (topic: TopicId | null, title: string) => Promise<void>;
  remove: (topic: TopicId | null) => Promise<void>;
};

const urlOf = ({ topic_id, file }: TopicFile) => ipc.pictureUrl(topic_id, file, 640);

export const usePhotos = create<PhotoStore>((set) => {
  let asked = 0;
  const load = async () => {
    const turn = ++asked;
    // After a failure the last answer stays. A node of an earlier release has no photos.
    const all = await ipc.photos().catch(() => null);
    if (all === null || turn !== asked) return;
    set({
      people: new Map(all.people.map(({ author, photo }) => [author, urlOf(photo)])),
      topics: new Map(all.topics.map(({ topic_id, photo }) => [topic_id, urlOf(photo)])),
    });
  };
  const change = async (act: () => Promise<unknown>) => {
    if (await attempt((t) => t.files.photo.notChanged, act)) await load();
  };
  return {
    people: new Map(),
    topics: new Map(),
    refresh: paced(REFRESH_MS, () => void load()),
    choose: (topic, title) => change(() => ipc.choosePhoto(topic, title)),
    remove: (topic) => change(() => ipc.removePhoto(topic)),
  };
});
