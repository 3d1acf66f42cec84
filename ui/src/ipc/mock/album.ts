// Gives the family pictures, files in every state, and photos.
import type { Availability } from "../../domain/files";
import type { AuthorView, FileView } from "../bindings";
import { FAMILY, familyOf, KEN_TALK } from "./family";
import { advance, fileOf, pictureOf, userFile, withExternalFile, withFiles } from "./files";
import { PRIYA } from "./people";
import { made } from "./posts";
import type { World } from "./world";

const at = (day: string, clock: string) => Date.parse(`2026-${day}T${clock}:00+09:00`);

/** Call it after `addFamily`. */
export function addAlbum(world: World): void {
  const say = (en: string, ja: string) => (world.scene.language === "ja" ? ja : en);
  const aya = world.own;
  const { ken, grandpa, yui, mika } = familyOf(world);
  const having = (file: FileView, state: Partial<Availability>) => {
    advance(world, file.id, state);
    return file;
  };
  const here = (file: FileView, held_by = 4) =>
    having(file, { state: "here", have: file.size, held_by });
  const post = (author: AuthorView, time: number, text: string, ...files: FileView[]) =>
    withFiles(made(author, time, text, { sent: 4, held: 4 }), files);
  const coming = { state: "partly", is_wanted: true, providers: 2 } as const;
  const waiting = { state: "nobody", is_wanted: true } as const;
  const lake = say("The mountain and the lake", "山と湖");

  world.posts.set(FAMILY, [
    post(yui, at("11-21", "17:05"), "", having(pictureOf("sunset"), waiting)),
    post(ken, at("11-23", "10:12"), "", here(pictureOf("kite")), here(pictureOf("tangerines"))),
    post(grandpa, at("12-26", "08:15"), "", here(pictureOf("snow"))),
    post(
      ken,
      at("12-26", "16:20"),
      say("Our whole day, lake to lanterns.", "湖から提灯まで、今日の一日。"),
      here(pictureOf("lake", { alt: lake })),
      ...(["kite", "tangerines", "sunset", "lanterns", "snow", "lake"] as const).map((drawing) =>
        here(pictureOf(drawing)),
      ),
    ),
    post(
      aya,
      at("12-26", "16:26"),
      say("For Sunday", "日曜の分です"),
      here(fileOf(say("Train times.pdf", "時刻表.pdf"), { kind: "pdf", size: 184_000 }), 2),
    ),
  ]);
  world.posts.set(KEN_TALK, [
    post(
      ken,
      at("12-26", "15:30"),
      "",
      having(pictureOf("lake"), { ...coming, have: 240_000 }),
      having(pictureOf("sunset"), waiting),
    ),
    post(
      ken,
      at("12-26", "15:31"),
      say("From the school", "学校から"),
      having(fileOf(say("School play.mp4", "学芸会.mp4"), { kind: "video", size: 86_000_000 }), {
        ...coming,
        have: 31_000_000,
      }),
      having(
        fileOf(say("Old photos from the attic, 1998 to 2011.zip", "昔の写真.zip"), {
          size: 412_000_000,
        }),
        waiting,
      ),
    ),
    post(
      aya,
      at("12-26", "16:32"),
      say("It flies!", "揚がった！"),
      here(pictureOf("kite", { height: 1200 }), 0),
    ),
  ]);
  world.posts.set("film photography", [
    withExternalFile(
      post(
        mika,
        at("12-26", "15:02"),
        say("Has anybody tried this film at night?", "夜に試した人は？"),
      ),
      "https://media.example/2026/box-of-film.jpg",
    ),
    post(
      PRIYA,
      at("12-26", "15:05"),
      say("Yes, at the shrine.", "神社で撮りました。"),
      pictureOf("lanterns", { size: 380_000, height: 1024 }),
      fileOf("notes.txt", { kind: "text", size: 2100 }),
    ),
  ]);
  world.files.photos = new Map([
    [aya.pubkey, "aya"],
    [ken.pubkey, "ken"],
    [grandpa.pubkey, "grandpa"],
    [FAMILY, "snow"],
  ]);
  world.files.offered = [
    userFile("IMG_2041.jpg", { drawing: "kite", has_location: true }),
    userFile("IMG_2042.jpg", { drawing: "lake" }),
    userFile(say("Map.pdf", "地図.pdf"), { kind: "pdf" }),
  ];
}
