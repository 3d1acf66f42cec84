// The photos of people and private topics. The node lists only those that it may show.
import { create } from "zustand";
import type { Text } from "../../i18n/en";
import * as ipc from "../../ipc";
import type { ChosenPhoto, Crop, TopicFile, TopicId } from "../../ipc/bindings";
import { attempt } from "../files/files";
import { useView } from "../app/view";
import { JOINS, MEMBERS, standingQuery } from "../app/queries";

type PhotoStore = {
  /** The address of each photo, by public key or by topic id. */
  people: ReadonlyMap<string, string>;
  topics: ReadonlyMap<TopicId, string>;
  /** Lets the user choose a picture and crop it: for a private topic, or with null for themselves. */
  choose: (topic: TopicId | null, title: string) => Promise<void>;
  /** Sets the photo, and closes its dialog. Throws if the node refuses. */
  set: (topic: TopicId | null, chosen: ChosenPhoto, crop: Crop) => Promise<void>;
  remove: (topic: TopicId | null) => Promise<void>;
};

const notChanged = (t: Text) => t.files.photo.notChanged;

const urlOf = ({ topic_id, file }: TopicFile) => ipc.pictureUrl(topic_id, file, 640);

function isCropping(chosen: ChosenPhoto): boolean {
  const { overlay } = useView.getState();
  return overlay?.kind === "photo" && overlay.chosen === chosen;
}

/** Opens the dialog for cropping. However that ends, Rust frees the picture. */
function askForCrop(topic: TopicId | null, chosen: ChosenPhoto): void {
  useView.getState().setOverlay({ kind: "photo", topic, chosen });
  const stop = useView.subscribe(() => {
    if (isCropping(chosen)) return;
    stop();
    // A failure costs one of Rust's slots until the window closes.
    void ipc.detach(chosen.n).catch(() => undefined);
  });
}

export const usePhotos = create<PhotoStore>((set) => {
  const { load } = standingQuery(ipc.photos, {
    start: "first",
    on: ["photos", ...MEMBERS, ...JOINS],
    show: (all) =>
      set({
        people: new Map(all.people.map(({ author, photo }) => [author, urlOf(photo)])),
        topics: new Map(all.topics.map(({ topic_id, photo }) => [topic_id, urlOf(photo)])),
      }),
  });
  return {
    people: new Map(),
    topics: new Map(),
    choose: async (topic, title) => {
      await attempt(notChanged, async () => {
        const chosen = await ipc.choosePhoto(title);
        if (chosen !== null) askForCrop(topic, chosen);
      });
    },
    set: async (topic, chosen, crop) => {
      await ipc.setPhoto(topic, chosen.n, crop);
      await load();
      if (isCropping(chosen)) useView.getState().setOverlay(null);
    },
    remove: async (topic) => {
      if (await attempt(notChanged, () => ipc.removePhoto(topic))) await load();
    },
  };
});
