import { describe, expect, it } from "vitest";
import { filesEn } from "../i18n/files.en";
import { fileOf, pictureOf, withFiles } from "../ipc/mock/files";
import { AYA, MINATO } from "../ipc/mock/people";
import { made } from "../ipc/mock/posts";
import { pixelsOf, placeholderOf, SIDE } from "./blurhash";
import { inPosts, boxOf, nameParts, rowsOf, sizeOf, sizesOf } from "./files";
import { firstTextOf, oneLineOf, partsOfMessage, textOf } from "./post";

describe("the text of a post with files", () => {
  const files = [pictureOf("lake", { alt: "A lake" }), fileOf("map.pdf")];
  const { counted } = filesEn;
  const post = (text: string) => withFiles(made(AYA, 1, text), files);

  it("has no URL of them, also after an edit", () => {
    expect(textOf(post("look\n\nat this"))).toBe("look\n\nat this");
    expect(textOf(post(""))).toBe("");
    const edited = { id: "", at: "", text: `see\n${files[0]?.url ?? ""}` };
    expect(textOf({ ...post("look"), edited })).toBe("see");
    expect(firstTextOf({ ...post("look"), edited })).toBe("look");
  });

  it("keeps a URL that names none of them", () => {
    expect(textOf(post("blossom:other"))).toBe("blossom:other");
  });

  it("is their number in one line, if it has no words", () => {
    const line = (...some: typeof files) => oneLineOf(withFiles(made(AYA, 1, ""), some), counted);
    expect(line(...files)).toBe("2 files");
    expect(line(pictureOf("lake"))).toBe("Photo");
    expect(line(pictureOf("lake"), pictureOf("lake"))).toBe("2 photos");
    expect(line(fileOf("map.pdf"))).toBe("map.pdf");
    expect(oneLineOf(post("look"), counted)).toBe("look");
  });
});

it.each([
  [2048, 1536, 360, 270],
  [1536, 2048, 240, 320],
  [16_000, 10, 360, 180],
  [10, 4_000_000_000, 160, 320],
  [16, 16, 160, 160],
  [0, 0, 160, 120],
  [null, null, 360, 270],
])("a picture of %s by %s has a box of %s by %s", (width, height, boxWidth, boxHeight) => {
  const box = boxOf([pictureOf("lake", { width, height })]);
  expect(box).toEqual({ width: boxWidth, height: boxHeight });
});

describe("a message with more files than a post holds", () => {
  const post = (at: number, count: number, text = "", author = AYA) => {
    const pictures = Array.from({ length: count }, () => pictureOf("lake"));
    return withFiles(made(author, at, text), pictures);
  };

  it("is found from each of its posts", () => {
    const parts = [post(2000, 10, "look"), post(3000, 10), post(4000, 3)];
    const all = [post(1000, 10), ...parts, post(5000, 1)];
    for (const part of parts) expect(partsOfMessage(part, all)).toEqual(parts);
  });

  it.each([
    ["the post above has room", [post(1000, 9), post(2000, 3)]],
    ["the next post has words", [post(1000, 10), post(2000, 3, "more")]],
    ["the next post is somebody else's", [post(1000, 10), post(2000, 3, "", MINATO)]],
    ["the next post is much later", [post(1000, 10), post(301_000, 3)]],
    ["another post stands between", [post(1000, 10), post(2000, 0, "oh", MINATO), post(3000, 3)]],
  ])("is not assumed if %s", (_, posts) => {
    for (const one of posts) expect(partsOfMessage(one, posts)).toEqual([one]);
  });
});

it("pictures share rows", () => {
  expect([2, 3, 4, 5, 10].map(rowsOf)).toEqual([[2], [3], [2, 2], [2, 3], [2, 3]]);
});

it("sizes are decimal, and a part has the unit of its whole", () => {
  const sizes = [999, 2150, 403_999, 999_999, 4 * 2 ** 30].map(sizeOf).join();
  expect(sizes.replaceAll("\u00a0", " ")).toBe("999 B,2.1 kB,403 kB,999 kB,4 GB");
  expect(sizesOf(310_000, 86_000_000)).toEqual(["0", "86\u00a0MB"]);
});

it("a name keeps both of two endings in sight", () => {
  expect(nameParts("my photo.jpg.exe")).toEqual(["my photo", ".jpg.exe"]);
  expect(nameParts("README")).toEqual(["README", ""]);
});

describe("a BlurHash", () => {
  // One component: 0xff8000 in base 83.
  const ORANGE = "00TNoS";

  it("of one component is one colour", () => {
    const pixels = [...(pixelsOf(ORANGE) ?? [])];
    expect(pixels).toEqual(Array.from({ length: SIDE * SIDE }, () => [255, 128, 0]).flat());
  });

  it("has its first wave from left to right", () => {
    const pixels = pixelsOf("1~0000~q");
    expect([pixels?.[0], pixels?.[(SIDE - 1) * 3], pixels?.[SIDE * 3]]).toEqual([188, 0, 188]);
  });

  it("becomes a bitmap with blue first", () => {
    const bytes = Buffer.from(placeholderOf(ORANGE)?.split(",")[1] ?? "", "base64");
    expect(bytes.readUInt32LE(2)).toBe(bytes.length);
    expect([...bytes.subarray(bytes.readUInt32LE(10)).subarray(0, 3)]).toEqual([0, 128, 255]);
  });

  it.each(["", "0", "00TNoS0", "L0TNoS", '00")x;', "00山と湖と"])("“%s” gives nothing", (hash) => {
    expect(placeholderOf(hash)).toBeNull();
  });
});

it("splits a message into posts of ten, with room for posters", () => {
  const sizes = (pictures: number, videos: number) =>
    inPosts(
      Array.from({ length: pictures + videos }, (_, n) => ({
        kind: n < pictures ? ("picture" as const) : ("video" as const),
      })),
    ).map((post) => post.length);
  expect([sizes(0, 0), sizes(10, 0), sizes(21, 0), sizes(9, 6)]).toEqual([
    [],
    [10],
    [10, 10, 1],
    [9, 5, 1],
  ]);
});
