import { act, fireEvent, screen, waitFor, within } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { MIDDLE } from "../../domain/crop";
import { topicId, type Mock, type World } from "../../ipc/mock";
import { addAlbum } from "../../ipc/mock/album";
import { OTHER_DEVICE } from "../../ipc/mock/devices";
import { written } from "../../ipc/mock/entries";
import { FAMILY, familyOf, KEN_TALK } from "../../ipc/mock/family";
import { advance, fileOf, pictureOf, userFile, withFiles } from "../../ipc/mock/files";
import { made } from "../../ipc/mock/posts";
import { DRAG_ENTERED, DRAG_LEFT } from "../../stores/files/attachments";
import { GALLERY_PAGE, useGallery } from "../../stores/files/gallery";
import { useLeft } from "../../stores/topics/left";
import { useRoom } from "../../stores/files/room";
import { DROPPED } from "../../stores/private/secrets";
import { useTopics } from "../../stores/topics/topics";
import { useView, type Overlay } from "../../stores/app/view";
import {
  chooseRare,
  answerWith,
  argsOf,
  composer,
  holdBack,
  openFamily,
  postWith,
} from "../../testing/app";
import { resetQueries } from "../../stores/app/queries";

const FILM = "film photography";

const openAlbum = (key = FAMILY, more?: (world: World) => void) =>
  openFamily(key, {}, (world) => {
    addAlbum(world);
    more?.(world);
  });

const button = (name: string | RegExp, root: HTMLElement = document.body) =>
  within(root).getByRole("button", { name });
const tiles = () =>
  [...document.querySelectorAll(".tile .tile-face")].map((one) => one.getAttribute("title"));
const tilesAre = (...names: string[]) =>
  waitFor(() => {
    expect(tiles()).toEqual(names);
  });
const called = (mock: Mock, name: Parameters<typeof argsOf>[1], args: object[]) =>
  waitFor(() => {
    expect(argsOf(mock, name)).toMatchObject(args);
  });
const fire = (name: string) => {
  act(() => {
    window.dispatchEvent(new Event(name));
  });
};
const lastFiles = ({ world }: Mock, key: string) => world.posts.get(key)?.at(-1)?.files ?? [];

const OFFERED = ["IMG_2041.jpg", "IMG_2042.jpg", "Map.pdf"];

async function attach() {
  const app = await openAlbum();
  await app.user.keyboard("{Control>}u{/Control}");
  await tilesAre(...OFFERED);
  return app;
}

describe("the composer", () => {
  it("posts files with their descriptions, and is empty at once", async () => {
    const { user, mock } = await attach();
    expect(composer()).toHaveAttribute("placeholder", "Add a caption");
    await user.click(button(/^.?IMG_2041/));
    await user.type(screen.getByLabelText("Describe this photo"), " A kite {Enter}");
    button(/IMG_2041.jpg.*described/);
    const release = holdBack(mock, "post_files");
    await user.keyboard("{Enter}");
    expect(document.querySelectorAll(".outgoing .tile-face")).toHaveLength(3);
    expect(tiles()).toEqual([]);
    release();
    await within(screen.getByRole("feed")).findByRole("button", { name: "A kite" });
    const plain = { alt: null, original: false, with_location: false };
    const files = [
      { ...plain, n: 1, alt: "A kite" },
      { ...plain, n: 2 },
      { ...plain, n: 3 },
    ];
    expect(argsOf(mock, "post_files")).toEqual([
      { topic: FAMILY, text: "", reply_to: null, files, timer_ms: 0 },
    ]);
  });

  it("keeps the files of a refused post, to try again or to edit", async () => {
    const { user, mock } = await attach();
    mock.failNext("post_files", "disk_full");
    await user.keyboard("Look{Enter}");
    within(await screen.findByText("Look", { selector: ".refused-text" })).getByRole("img", {
      name: "Map.pdf",
    });
    mock.failNext("post_files", "disk_full");
    await user.click(button("Try again"));
    await called(mock, "post_files", [{ text: "Look" }, { text: "Look" }]);
    await user.click(await screen.findByRole("button", { name: "Edit" }));
    await tilesAre(...OFFERED);
    expect(composer()).toHaveValue("Look");
    expect(argsOf(mock, "detach")).toEqual([]);
  });

  it("posts no place without asking", async () => {
    const { user, mock } = await attach();
    await user.click(screen.getByLabelText("Send original"));
    await user.click(button(/^.?Map.pdf/));
    await user.type(composer(), "Look{Enter}");
    expect(screen.getByRole("alert")).toHaveTextContent("This photo includes its location.");
    expect(composer()).toHaveValue("Look");
    await user.click(button("Send with location"));
    await user.keyboard("{Enter}");
    await called(mock, "post_files", [
      { files: [{ original: true, with_location: true }, {}, {}] },
    ]);
  });

  it.each([
    ["film.mkv", "video", "none", "Sent as it is, 3.4 MB.", "This video includes its location."],
    ["tone.mp3", "audio", "none", "Sent as it is, 3.4 MB.", "This file includes a location."],
    ["tone.m4a", "audio", "metadata", "Sent without location or camera details.", null],
    [
      "phone.heic",
      "other",
      "location",
      "Sent without location. Camera details and time stay.",
      null,
    ],
  ] as const)("says what %s loses, or asks", async (name, kind, cleaning, how, question) => {
    const { user } = await openAlbum(FAMILY, (world) => {
      world.files.offered = [userFile(name, { kind, cleaning, has_location: true })];
    });
    await user.keyboard("{Control>}u{/Control}");
    await screen.findByText(how);
    expect(screen.queryByRole("alert")?.textContent ?? null).toEqual(
      question === null ? null : expect.stringContaining(question),
    );
    expect(screen.queryByLabelText("Send original") !== null).toBe(question === null);
  });

  it("chooses a tile by arrows, and removes it by Delete", async () => {
    const { user, mock } = await attach();
    act(() => {
      button(/^.?IMG_2041/).focus();
    });
    await user.keyboard("{ArrowRight}{Delete}");
    expect(tiles()).toEqual(["IMG_2041.jpg", "Map.pdf"]);
    expect(button(/^.?Map.pdf/)).toHaveFocus();
    await user.keyboard("{Enter}");
    expect(screen.getByLabelText("Describe this file")).toHaveFocus();
    expect(argsOf(mock, "detach")).toEqual([{ n: 2 }]);
  });

  it("takes a hundred files of a drop, and says what it left out or sends as a file", async () => {
    const { mock } = await openAlbum();
    const words = { en: "save it as JPEG first", ja: "" };
    const names = Array.from({ length: 101 }, (_, n) => `${String(n)}.zip`);
    mock.world.files.offered = [
      userFile("empty.txt", { size: 0 }),
      userFile("a.heic", { no_picture: "heic", no_picture_words: words }),
      ...names.map((name) => userFile(name)),
    ];
    fire(DRAG_ENTERED);
    screen.getByText("Drop to attach");
    fire(DRAG_LEFT);
    fire(DROPPED);
    await tilesAre("a.heic", ...names.slice(0, 99));
    screen.getByText("Save it as JPEG first. Sent as it is, 3.4 MB.");
    screen.getByText(/2 files were left out/);
    await screen.findByText(/Could not attach .*empty.txt/);
    expect(screen.queryByText("Drop to attach")).toBeNull();
  });

  it("asks Rust for a paste without text, and Enter takes its picture along", async () => {
    const { user, mock } = await openAlbum();
    await user.paste("Look");
    const release = holdBack(mock, "paste_picture");
    fireEvent.paste(composer(), { clipboardData: { getData: () => "", types: [], files: [] } });
    await user.keyboard("{Enter}next words{Enter}");
    release();
    await called(mock, "post", [{ text: "next words" }]);
    const posts = mock.calls.filter(({ name }) => name === "post" || name === "post_files");
    expect(posts[0]?.args).toMatchObject({ text: "Look", files: [{}, {}, {}] });
    expect(argsOf(mock, "paste_picture")).toEqual([{ room: 100, bytes: null }]);
  });

  it.each([
    ["a note", "Buy milk", "<p>Buy <b>milk</b></p>", true],
    ["a picture", "https://a.example/a.png", '<meta charset="utf-8">\n<img alt="A cat">', false],
    ["a picture in a document", "\r\n", "<style>p {}</style><img>", false],
    ["a file", "a.png", "", false],
  ])("pastes the text or the picture of %s", async (_what, text, html, isText) => {
    const { mock } = await openAlbum();
    const clipboardData = {
      getData: (type: string) => (type === "text/html" ? html : text),
      types: ["text/plain", ...(html === "" ? [] : ["text/html"]), "Files"],
      files: [new File([new Uint8Array([1, 2])], "a.png")],
    };
    // The browser inserts the text, unless the page prevents that.
    expect(fireEvent.paste(composer(), { clipboardData })).toBe(isText);
    await called(mock, "paste_picture", isText ? [] : [{ bytes: [1, 2] }]);
  });

  it.each([
    ["a note", "<p>Buy <b>milk</b></p>", true],
    ["a picture", '<img src="a.png">&nbsp;', false],
  ])("pastes %s of which WebKitGTK shows only the HTML", async (_what, html, isText) => {
    const { mock } = await openAlbum();
    const getData = (type: string) => (type === "text/html" ? html : "");
    const clipboardData = { getData, types: ["text/html"], files: [] };
    expect(fireEvent.paste(composer(), { clipboardData })).toBe(isText);
    await called(mock, "paste_picture", isText ? [] : [{ bytes: null }]);
  });

  it("passes the bytes of a pasted file, and types a pasted link", async () => {
    const { mock } = await openAlbum();
    const files = [new File([new Uint8Array([1, 2])], "a.png")];
    fireEvent.paste(composer(), { clipboardData: { getData: () => "", types: ["Files"], files } });
    await tilesAre(...OFFERED);
    const link = { getData: () => "https://a.example", types: ["text/uri-list"], files: [] };
    fireEvent.paste(composer(), { clipboardData: link });
    await waitFor(() => {
      expect(composer()).toHaveValue("https://a.example");
    });
    await called(mock, "paste_picture", [{ bytes: [1, 2] }, { room: 97, bytes: null }]);
  });
});

describe("a post", () => {
  it("shows five pictures and counts the rest, and no URL anywhere", async () => {
    const { user, mock } = await openAlbum();
    const day = postWith(/Our whole day/);
    expect(day.querySelectorAll(".picture img")).toHaveLength(5);
    within(day).getByRole("img", { name: "2 more" });
    await waitFor(() => {
      expect(argsOf(mock, "file.look").flatMap((args) => Object.values(args)[1])).toHaveLength(12);
    });
    await user.keyboard("{ArrowUp}");
    expect(screen.getByRole("textbox", { name: "Edit" })).toHaveValue("For Sunday");
    await user.keyboard("{Escape}");
    await screen.findByText("For Sunday", { selector: ".row-post", ignore: false });
    expect(document.body).not.toHaveTextContent("blossom:");
    await user.keyboard("{Control>}f{/Control}Sunday");
    await screen.findByText("Train times.pdf", { selector: ".files-line bdi" });
    expect(document.body).not.toHaveTextContent("blossom:");
  });

  it("fetches a stranger's picture after a click, and follows its events", async () => {
    const { user, mock } = await openAlbum(FILM);
    const id = lastFiles(mock, FILM)[0]?.id ?? "";
    await user.click(await screen.findByRole("button", { name: /Show photo · 380\skB/ }));
    expect(argsOf(mock, "file.fetch")).toEqual([{ topic: FILM, file: id }]);
    advance(mock.world, id, { state: "partly", have: 240_000 });
    await screen.findByText(/240 of 380\skB/);
    advance(mock.world, id, { state: "nobody" });
    await screen.findByText("Nobody who is online has it.");
    expect(document.querySelector(".picture img")).toBeNull();
    advance(mock.world, id, { state: "here", is_wanted: false });
    await waitFor(() => {
      fireEvent.error(document.querySelector(".picture img") as Element);
    });
    button("Try again");
  });

  it("shows a hidden picture nowhere before a click, although it is here", async () => {
    const { user, mock } = await openAlbum(FILM, (world) => {
      for (const { id, size } of world.posts.get(FILM)?.at(-1)?.files ?? []) {
        advance(world, id, { state: "here", have: size, is_hidden: true });
      }
    });
    const show = /Show photo · 380\skB/;
    await screen.findByRole("button", { name: show });
    button(/^Open.*notes/);
    await user.click(await screen.findByRole("button", { name: "Photos and files" }));
    const panel = screen.getByRole("complementary");
    await within(panel).findByRole("button", { name: show });
    await user.click(button("lanterns.jpg", panel));
    const view = screen.getByRole("dialog", { name: "Photo viewer" });
    await within(view).findByRole("button", { name: show });
    expect(within(view).queryByRole("button", { name: "Enlarge" })).toBeNull();
    expect(document.querySelectorAll(".picture-blur")).toHaveLength(3);
    expect(document.querySelector(".picture img")).toBeNull();
    await user.click(button(show, view));
    await waitFor(() => {
      expect(document.querySelectorAll(".picture img")).toHaveLength(3);
    });
    expect(argsOf(mock, "file.fetch")).toHaveLength(1);
  });

  it("always shows a person's pictures after a click, until the settings undo that", async () => {
    const { user, mock } = await openAlbum(FILM);
    const author = mock.world.posts.get(FILM)?.at(-1)?.event.pubkey;
    await user.click(await screen.findByRole("button", { name: /^Always show/ }));
    await waitFor(() => {
      expect(document.querySelector(".picture")).toHaveAttribute("data-state", "fetching");
    });
    expect(screen.queryByRole("button", { name: /^Always show/ })).toBeNull();
    act(() => {
      useView.getState().openSettings("files");
    });
    await user.click(await screen.findByRole("button", { name: /^Undo/ }));
    await called(mock, "file.show_always", [
      { author, is_shown: true },
      { author, is_shown: false },
    ]);
    await waitFor(() => {
      expect(screen.queryByText("People whose photos always show")).toBeNull();
    });
  });

  it("names a file on another server, with its URL once and as text", async () => {
    await openAlbum(FILM);
    const post = postWith(/tried this film/);
    within(post).getByText("A file on another server");
    const url = within(post).getByText(/^https:..media.example/);
    expect(url.closest("a, button, [data-address]")).toBeNull();
    expect(post.textContent.split("media.example")).toHaveLength(2);
    expect(post.querySelector("[src*='media.example']")).toBeNull();
  });

  it("asks about the files of an event, which calls them all absent", async () => {
    const { mock } = await openAlbum(FILM);
    const file = pictureOf("lake", { alt: "A lake", blurhash: "%%" });
    advance(mock.world, file.id, { state: "here" });
    const post = withFiles(made(familyOf(mock.world).mika, Date.now(), ""), [file]);
    act(() => {
      mock.tell({ topic: FILM, type: "post", arrival: "live", ...post });
    });
    await waitFor(() => {
      expect(button("A lake").querySelector("img")).not.toBeNull();
    });
  });

  it("offers Fetch, Stop, then Open and Save as, and keeps a file", async () => {
    const { user, mock } = await openAlbum(FILM);
    const file = lastFiles(mock, FILM)[1]?.id ?? "";
    await user.click(button(/^Download/));
    await user.click(await screen.findByRole("button", { name: /^Stop.*notes/ }));
    await screen.findByRole("button", { name: /^Download/ });
    advance(mock.world, file, { state: "here" });
    await user.click(await screen.findByRole("button", { name: /^Open.*notes/ }));
    await user.click(button(/^Save as/));
    await screen.findByText(/notes.txt.* is saved/);
    await user.click(button(/^More.*notes/));
    await user.click(screen.getByRole("menuitem", { name: "Keep on this device" }));
    await screen.findByText(/Text · 2.1\skB · kept/);
    expect(argsOf(mock, "file.stop")).toMatchObject([{ topic: FILM, file }]);
    for (const command of ["open_file", "save_file"] as const) {
      expect(argsOf(mock, command)).toMatchObject([{ topic: FILM, file, name: "notes.txt" }]);
    }
  });

  it("of the user has arrived only with its files", async () => {
    const { user, mock } = await openAlbum();
    await user.click(button(/2 of 4 have it/, postWith("For Sunday")));
    const list = await within(screen.getByRole("dialog")).findByRole("list");
    expect(within(list).getAllByRole("img", { name: "Waiting" })).toHaveLength(2);
    await user.keyboard("{Escape}");
    advance(mock.world, lastFiles(mock, FAMILY)[0]?.id ?? "", { held_by: 4 });
    await within(postWith("For Sunday")).findByRole("button", { name: /Everybody has it/ });
    screen.getByText(/on 4 other devices/);
  });

  it("says since when the copies of its file are not confirmed", async () => {
    const { user, mock } = await openAlbum();
    const unconfirmed_since = "2024-03-05T12:00:00.000Z";
    advance(mock.world, lastFiles(mock, FAMILY)[0]?.id ?? "", { unconfirmed_since });
    const post = postWith("For Sunday");
    await within(post).findByRole("button", { name: /2 of 4 have it .not confirmed since .*2024/ });
    within(post).getByText(/on 2 other devices .not confirmed since .*2024/);
    await user.click(button(/^More.*Train/));
    await user.click(screen.getByRole("menuitem", { name: "Block this file" }));
    screen.getByText(/not confirmed since .*2024. It may be gone for good/);
  });
});

describe("the large view", () => {
  it("opens by Enter, walks through the post, enlarges and closes", async () => {
    const { user } = await openAlbum();
    await user.keyboard("{Escape}{ArrowUp}{Enter}");
    const view = screen.getByRole("dialog", { name: "Photo viewer" });
    within(view).getByText("The mountain and the lake");
    // The post before has pictures, too.
    await user.keyboard("{ArrowLeft}");
    expect(within(view).queryByText(/of 7/)).toBeNull();
    await user.keyboard("{ArrowRight}{ArrowRight}{ArrowRight}+++-");
    within(view).getByText(/3 of 7/);
    expect(view.querySelector(".viewer-stage")).toHaveAttribute("data-zoom", "2");
    await user.keyboard("{Escape}");
    expect(composer()).toHaveFocus();
  });

  it("forgets a file, and the settings undo that", async () => {
    const { user, mock } = await openAlbum();
    await user.click(button("The mountain and the lake"));
    await user.click(button("More", screen.getByRole("dialog")));
    await user.click(screen.getByRole("menuitem", { name: "Block this file" }));
    await user.click(button("Delete and block"));
    await screen.findByText("You blocked this file.");
    expect(button("The mountain and the lake").querySelector("img")).toBeNull();
    act(() => {
      useView.getState().openSettings("files");
    });
    await user.click(await screen.findByRole("button", { name: /Undo.*lake.jpg/ }));
    await screen.findByText("None.");
    expect(mock.world.files.forgotten.size).toBe(0);
  });
});

describe("the gallery", () => {
  it("sorts by month, follows the topic, and leads to the post", async () => {
    const { user, mock } = await openAlbum();
    await user.click(await screen.findByRole("button", { name: "Photos and files" }));
    await screen.findByRole("button", { name: "Photos 11" });
    const panel = screen.getByRole("complementary");
    const months = within(panel).getAllByRole("heading", { level: 3 });
    expect(months.map((one) => one.textContent.split(" ")[0])).toEqual(["December", "November"]);
    const post = withFiles(made(familyOf(mock.world).ken, 1, ""), [fileOf("new.zip")]);
    mock.world.posts.get(FAMILY)?.push(post);
    act(() => {
      mock.tell({ topic: FAMILY, type: "post", arrival: "live", ...post });
    });
    await screen.findByRole("button", { name: "Files 2" });
    await user.click(button("The mountain and the lake", panel));
    screen.getByText(/1 of 11/);
    await user.click(button("More", screen.getByRole("dialog")));
    await user.click(screen.getByRole("menuitem", { name: "Show in the timeline" }));
    await waitFor(() => {
      expect(postWith(/Our whole day/)).toHaveClass("post-found");
    });
  });

  it("reads a page at a time", async () => {
    await openAlbum(FAMILY, (world) => {
      const posts = Array.from({ length: GALLERY_PAGE + 1 }, (_, n) =>
        withFiles(made(world.own, n * 1000, ""), [pictureOf("lake")]),
      );
      world.posts.set(FILM, posts);
    });
    useGallery.getState().open(topicId(FILM));
    await waitFor(() => {
      expect(useGallery.getState().posts).toHaveLength(GALLERY_PAGE);
    });
    await useGallery.getState().more();
    expect(useGallery.getState().posts).toHaveLength(GALLERY_PAGE + 1);
    expect(useGallery.getState().hasMore).toBe(false);
  });
});

describe("a photo", () => {
  it("shows for a known person, and a stranger keeps the cloth", async () => {
    await openAlbum(FILM, (world) => world.files.photos.set(familyOf(world).mika.pubkey, "aya"));
    await waitFor(() => {
      expect(postWith(/tried this film/).querySelector("img.avatar")).not.toBeNull();
    });
    expect(postWith(/at the shrine/).querySelector("img.avatar")).toBeNull();
  });

  it("is removed and set, for a private topic and for oneself", async () => {
    const { user, mock } = await openAlbum();
    await user.click(await screen.findByRole("button", { name: "Change the photo" }));
    await user.click(screen.getByRole("menuitem", { name: "Remove the photo" }));
    await user.click(await screen.findByRole("button", { name: "Choose a photo" }));
    await screen.findByText("The members of this topic see it.");
    await user.click(button("Use this photo"));
    await screen.findByRole("button", { name: "Change the photo" });
    expect(argsOf(mock, "set_photo")).toEqual([{ topic: FAMILY, n: 1, crop: MIDDLE }]);
    expect(mock.world.files.photos.get(FAMILY)).toBe("kite");
    await user.keyboard("{Control>},{/Control}");
    await user.click(button("Remove the photo"));
    await screen.findByRole("button", { name: "Choose a photo" });
    expect(argsOf(mock, "photo.remove")).toEqual([{ topic: FAMILY }, { topic: null }]);
  });

  async function chooseOwn() {
    const app = await openAlbum(FAMILY, (world) => world.files.photos.delete(world.own.pubkey));
    await app.user.keyboard("{Control>},{/Control}");
    await app.user.click(button("Choose a photo"));
    const stage = await screen.findByRole("application", { name: "Crop area" });
    const image = stage.querySelector("img") as Element;
    Object.defineProperties(image, { naturalWidth: { value: 640 }, naturalHeight: { value: 320 } });
    fireEvent.load(image);
    return { ...app, stage };
  }

  it("is cropped by keys, and its dialog outlasts a failure", async () => {
    const { user, mock, stage } = await chooseOwn();
    screen.getByText("People in your private topics and direct messages see it.");
    expect(stage).toHaveFocus();
    await user.keyboard("+++++-{ArrowUp>11/}{ArrowRight>31/}");
    expect(screen.getByRole("slider", { name: "Zoom" })).toHaveValue("2");
    mock.failNext("set_photo", "disk_full");
    await user.click(button("Use this photo"));
    await screen.findByText("Could not change the photo");
    await user.click(button("Use this photo"));
    await screen.findByRole("button", { name: "Change the photo" });
    const args = { topic: null, n: 1, crop: { x: 1, y: 0, side: 0.5 } };
    expect(argsOf(mock, "set_photo")).toEqual([args, args]);
    expect(screen.queryByRole("dialog")).toBeNull();
  });

  it("is cropped by the pointer", async () => {
    const { user, mock, stage } = await chooseOwn();
    Object.defineProperty(stage.firstElementChild, "offsetWidth", { value: 200 });
    stage.setPointerCapture = () => undefined;
    fireEvent.change(screen.getByRole("slider"), { target: { value: "2" } });
    const at = (clientX: number, clientY: number) => ({
      target: stage,
      coords: { clientX, clientY },
    });
    await user.pointer([{ keys: "[MouseLeft>]", ...at(100, 100) }, at(250, 50), "[/MouseLeft]"]);
    fireEvent.lostPointerCapture(stage);
    await user.pointer(at(0, 0));
    await user.click(button("Use this photo"));
    await called(mock, "set_photo", [{ crop: { x: 0.25, y: 0.75, side: 0.5 } }]);
  });

  it("stays the cloth if the user says so, and Rust frees the picture", async () => {
    const { user, mock } = await chooseOwn();
    await user.click(button("Cancel"));
    await called(mock, "detach", [{ n: 1 }]);
    expect(argsOf(mock, "set_photo")).toEqual([]);
    expect(screen.queryByRole("dialog")).toBeNull();
  });

  it("is not offered for a talk", async () => {
    await openAlbum(KEN_TALK);
    await screen.findByRole("button", { name: "Photos and files" });
    expect(screen.queryByRole("button", { name: /photo$/ })).toBeNull();
  });
});

it("muting offers to forget the author's files", async () => {
  const { user, mock } = await openAlbum(FILM);
  fireEvent.contextMenu(postWith(/at the shrine/));
  await chooseRare(user, /^Mute/);
  await user.click(await screen.findByRole("button", { name: "Delete and block their files" }));
  await screen.findByText(/Deleted and blocked 2 files/);
  expect(mock.world.files.forgotten.size).toBe(2);
});

it("the settings show the room, and change what is fetched", async () => {
  const { user, mock } = await openAlbum();
  await user.keyboard("{Control>},{/Control}");
  await user.click(button("Photos and files"));
  await screen.findByText(/of 5\sGB, in 12 files/);
  await user.selectOptions(screen.getByLabelText("Storage limit"), "None");
  await user.click(screen.getByRole("radio", { name: /^Nothing/ }));
  await user.click(screen.getByRole("switch"));
  const changed = { files_bytes_max: 0, files_fetch: "asked", files_carry: false };
  expect(mock.world.settings).toMatchObject(changed);
  await user.selectOptions(screen.getByLabelText("Storage limit"), "Automatic");
  await screen.findByText(/Files of private topics always stay/);
  expect(mock.world.settings.files_quota_is_default).toBe(true);
});

it("says that automatic downloads have stopped, and still offers a file that has no room", async () => {
  const { user, mock } = await openAlbum();
  const file = lastFiles(mock, FAMILY)[0]?.id ?? "";
  const usage = await mock.transport.call("file.usage", {});
  act(() => {
    advance(mock.world, file, { state: "no_room", is_wanted: true, have: 0 });
  });
  const reason = await screen.findByText(/not enough space on this device/);
  const shown = reason.closest<HTMLElement>("[data-file]") ?? document.body;
  await user.click(within(shown).getAllByRole("button", { name: /^(Download|Show)/ })[0] ?? shown);
  expect(argsOf(mock, "file.fetch")).toMatchObject([{ file }]);

  answerWith(mock, { "file.usage": () => ({ ...usage, ceiling_bytes: null, is_paused: true }) });
  await act(useRoom.getState().load);
  await user.click(button(/^Automatic downloads have stopped/));
  await screen.findByText(/downloads only those that you ask for/);
});

it("warns below the topics when files near the ceiling, and leads to what helps", async () => {
  const { user, mock } = await openAlbum();
  await act(useRoom.getState().load);
  expect(screen.queryByRole("button", { name: /^Files take/ })).toBeNull();
  mock.world.settings.files_bytes_max = 2 ** 22;
  resetQueries();
  advance(mock.world, lastFiles(mock, FAMILY)[0]?.id ?? "", { held_by: 3 });
  await user.click(await screen.findByRole("button", { name: /^Files take .* of 4.1\sMB/ }));
  await screen.findByText(/Others in private topics: [\d.]+\sMB/);
  screen.getByText(/Raise the limit below, set it to Automatic/);
  const usage = await mock.transport.call("file.usage", {});
  answerWith(mock, { "file.usage": () => ({ ...usage, has_last_copies_at_risk: true }) });
  await act(useRoom.getState().load);
  screen.getByText(/may be the last copies/);
});

it("a topic that was left shows its pictures, files and entries, and changes none", async () => {
  const { user, mock } = await openAlbum(FAMILY, (world) => {
    world.writes.set(FAMILY, [written("door", world.own, 1000, "1234")]);
  });
  await act(async () => {
    await useTopics.getState().leave(topicId(FAMILY));
    await useLeft.getState().load();
    useView.getState().openTopic(topicId(FAMILY));
  });
  await screen.findByText(/You have left this topic/);
  await user.click(button("Photos and files"));
  await waitFor(() => {
    expect(document.querySelectorAll(".gallery .picture img").length).toBeGreaterThan(5);
  });
  await screen.findByText("Not available, because you have left the topic.");
  await user.click(button(/^Files/));
  await user.click(button(/^More.*Train/));
  await user.click(screen.getByRole("menuitem", { name: /timeline/ }));
  await screen.findByText(/You have left this topic/);

  await user.click(await screen.findByRole("button", { name: "Key-value store" }));
  await user.click(await screen.findByText("1234"));
  await within(await screen.findByRole("complementary")).findAllByText("1234");
  expect(screen.queryByRole("button", { name: /^(New value|Change|Edit|Delete)/ })).toBeNull();
  document.querySelector<HTMLElement>(".entry-row")?.focus();
  await user.keyboard("{F2}{Delete}");
  expect(argsOf(mock, "kv.get")).toEqual([]);
});

describe("files without another copy", () => {
  const open = (overlay: Overlay) => {
    act(() => {
      useView.getState().setOverlay(overlay);
    });
  };

  it("are counted before a topic or the profile is erased", async () => {
    const { mock } = await openAlbum();
    for (const id of mock.world.files.states.keys()) advance(mock.world, id, { held_by: 1 });
    advance(mock.world, lastFiles(mock, FAMILY)[0]?.id ?? "", { held_by: 0 });
    const warning = /No other device is known to have 1 file .18\d\skB/;
    open({ kind: "erase", topic: topicId(FAMILY) });
    await screen.findByText(warning);
    open({ kind: "erase-profile" });
    await screen.findByText(warning);
    const asked = [{ topic: FAMILY }, { topic: null }];
    expect(argsOf(mock, "file.only_here")).toEqual(asked);
  });

  it("include undelivered messages, before the profile is erased", async () => {
    const { mock } = await openAlbum();
    mock.world.undelivered = [{ topic: FAMILY, topic_id: topicId(FAMILY), count: 2 }];
    open({ kind: "erase-profile" });
    await screen.findByText(/No other device is known to have 2 of your messages/);
  });

  it("are counted before a device is removed, or the dialog says that it cannot tell", async () => {
    const { mock } = await openAlbum();
    mock.world.files.elsewhere = { count: 3, bytes: 2 ** 21 };
    open({ kind: "remove-device", peer: OTHER_DEVICE.peer_id });
    await screen.findByText(/3 files of yours .2\sMB. may exist only on that device/);
    mock.failNext("file.only_here", "database");
    open({ kind: "erase-profile" });
    await screen.findByText("kukuri cannot tell which files have no other copy.");
  });
});

it("an entry that holds a file shows its card, and not its URL", async () => {
  const file = fileOf("manual.pdf", { kind: "pdf" });
  const { user } = await openAlbum(FAMILY, (world) => {
    world.writes.set(FAMILY, [{ ...written("shed", world.own, 1000, file.url), file }]);
  });
  await user.keyboard("{Alt>}2{/Alt}");
  await user.click(await screen.findByTitle("manual.pdf"));
  await screen.findByRole("button", { name: /^Download.*manual.pdf/ });
  expect(document.body).not.toHaveTextContent("blossom:");
});
