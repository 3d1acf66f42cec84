// The pictures of the invented world, drawn by code. The id of a file names its drawing.

type Drawing = { ground: string; shapes: string };

const circle = (x: number, y: number, r: number, fill: string) =>
  `<circle cx="${String(x)}" cy="${String(y)}" r="${String(r)}" fill="${fill}"/>`;
const path = (d: string, fill: string) => `<path d="${d}" fill="${fill}"/>`;
const face = (ground: string, hair: string, shirt: string): Drawing => ({
  ground,
  shapes:
    circle(60, 104, 36, shirt) +
    circle(60, 38, 25, hair) +
    circle(60, 46, 20, "#f2cfb0") +
    circle(52, 45, 2.2, "#33262a") +
    circle(68, 45, 2.2, "#33262a") +
    path("M53 54q7 8 14 0z", "#b0574d"),
});

const DRAWINGS = {
  lake: {
    ground: "#9cc7e8",
    shapes:
      path("M14 56 52 18h16l38 38z", "#5b7ba6") +
      path("M42 28l10-10h16l10 10-8 4-5-4-5 6-6-6-5 4z", "#f7f6f1") +
      path("M0 56h120v34H0z", "#7fa9c6") +
      path("M0 90V74q40 14 120 4v12zM2 78l9-36 9 36z", "#21403c"),
  },
  kite: {
    ground: "#62a8dc",
    shapes:
      path("M0 68q50-14 120-2v24H0z", "#9dbb62") +
      path("M72 12l20 5-5 24-20-5z", "#faf7ee") +
      circle(79.5, 26.5, 6, "#c9402f") +
      path("M76 38 44 66l.6.6L77 39z", "#faf7ee") +
      circle(42, 62, 3.5, "#33262a") +
      path("M38 66h8v14h-8z", "#e0a52e"),
  },
  snow: {
    ground: "#aebfdc",
    shapes:
      path("M0 50 30 22l24 22 26-28 40 36v20H0z", "#8697ba") +
      path("M0 62q60-8 120 0v28H0z", "#f3f5f9") +
      path("M54 54h32v18H54z", "#744a35") +
      path("M48 55l12-17h20l12 17z", "#ffffff") +
      path("M59 59h8v7h-8zM73 59h8v7h-8z", "#f3c862") +
      path("M12 78l11-36 11 36zM94 80l10-32 10 32z", "#2f5352"),
  },
  sunset: {
    ground: "#e9a58a",
    shapes:
      circle(64, 48, 14, "#fde7b0") +
      path("M0 50h120v40H0z", "#6f7ba3") +
      path("M52 55h24v2H52zM56 61h16v2H56zM59 67h10v2H59z", "#fde7b0") +
      path("M0 90V76q60 0 120 10v4z", "#b9917c"),
  },
  tangerines: {
    ground: "#8b5c3b",
    shapes:
      circle(60, 45, 38, "#27476b") +
      circle(60, 45, 35, "#f3ede0") +
      [46, 74].map((x) => circle(x, 36, 13, "#ef8f1f")).join("") +
      circle(60, 60, 13, "#f59c28") +
      path("M60 52q6-9 14-5-5 8-14 5z", "#3f7a3c"),
  },
  lanterns: {
    ground: "#2b2650",
    shapes:
      [14, 37, 60, 83, 106].map((x) => circle(x, 26, 9, "#ee7b3c")).join("") +
      path("M14 62l16-16h60l16 16H96v28H24V62z", "#14122a") +
      path("M34 68h12v22H34zM54 68h12v22H54zM74 68h12v22H74z", "#eeac4f"),
  },
  aya: face("#e6c3b5", "#33262a", "#7c3a4d"),
  ken: face("#b5cfd0", "#22252b", "#2f4f6b"),
  grandpa: face("#d6d2a2", "#ecebe6", "#667a45"),
} satisfies Record<string, Drawing>;

export type DrawingName = keyof typeof DRAWINGS;

const isDrawing = (name: string): name is DrawingName => name in DRAWINGS;

/** The picture of a file as a `data:` URL, which does not load if its id names no drawing. */
export function drawingOf(file: string): string {
  const [name = ""] = file.split("-");
  if (!isDrawing(name)) return "data:,";
  const { ground, shapes } = DRAWINGS[name];
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="2048" height="1536" viewBox="0 0 120 90">${path("M0 0h120v90H0z", ground)}${shapes}</svg>`;
  return `data:image/svg+xml,${encodeURIComponent(svg)}`;
}

const DIGITS =
  "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz#$%*+,-.:;=?@[]^_{|}~";

/** A BlurHash of 1 by 2 components: the colour of the drawing's ground, lighter towards the top. */
export function blurhashOf(name: DrawingName): string {
  const colour = Number.parseInt(DRAWINGS[name].ground.slice(1), 16);
  const mean = [3, 2, 1, 0].map((power) => DIGITS[Math.floor(colour / 83 ** power) % 83]);
  return `94${mean.join("")}~q`;
}
