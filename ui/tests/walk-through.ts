// The screenshots of the guide's page "Family and friends", in both languages. Each is reached from the
// first start, by the steps that the page tells.
import type { Page } from "@playwright/test";

const SIZE = { width: 960, height: 720 };

const WORDS = {
  en: {
    aya: "Aya",
    ken: "Ken",
    topic: "family",
    invites: "Aya invites you to “family” on kukuri.",
    question: "Hello Ken! Can you read this?",
    answer: "Yes! I will send the photos from the river tonight.",
  },
  ja: {
    aya: "彩",
    ken: "健",
    topic: "家族",
    invites: "彩 さんから、kukuri の「家族」への招待が届きました。",
    question: "健、読めてる？",
    answer: "読めてるよ！今夜、川で撮った写真を送るね。",
  },
};

type Step = (page: Page, words: typeof WORDS.en) => Promise<void>;

const pressMain = (page: Page) => page.locator(".dialog-foot .button-main").click();

async function begin(page: Page, name: string, purpose: "private" | "invite"): Promise<void> {
  // These are in the real list of words, so each has its Japanese reading.
  await page.evaluate('mock.world.safetyWords = "garden maple ticket seven river"');
  await page.locator("#first-name").fill(name);
  await page.locator(`[name=purpose][value=${purpose}]`).check();
}

const start: Step = (page, { aya }) => begin(page, aya, "private");

const create: Step = async (page, words) => {
  await start(page, words);
  await page.locator(".first-end .button").click();
  await page.locator("#join-name").fill(words.topic);
  await pressMain(page);
  await page.locator(".empty-actions .button-main").waitFor();
  await page.evaluate(`findServers(${JSON.stringify(words.topic)})`);
};

const invite: Step = async (page, words) => {
  await create(page, words);
  await page.locator(".empty-actions .button-main").click();
  await pressMain(page);
  await page.locator(".qr path").waitFor();
};

const accept: Step = async (page, { ken, invites }) => {
  await begin(page, ken, "invite");
  await page.locator(".first-end .button").click();
  const ticket = await page.evaluate<string>("ticket");
  await page.locator("#join-invite").fill(`${invites}\n\n${ticket}`);
  await pressMain(page);
  await page.locator(".safety-words").waitFor();
};

const write: Step = async (page, words) => {
  await invite(page, words);
  await page.keyboard.press("Escape");
  const topic = JSON.stringify(words.topic);
  const ken = JSON.stringify(await page.evaluate(`letKenIn(${topic})`));
  await page.locator(".empty-actions .button-main .lucide-user-plus").waitFor({ state: "hidden" });
  await page.locator(".composer textarea").fill(words.question);
  await page.keyboard.press("Enter");
  await page.locator(".delivery").waitFor();
  await page.evaluate(
    `arrive(${topic}, ${ken}, ${JSON.stringify(words.answer)}, Date.now() + 1000)`,
  );
  await page.locator(".post-text", { hasText: words.answer }).waitFor();
};

const backUp: Step = async (page, words) => {
  await create(page, words);
  await page.evaluate("mock.world.backup = null");
  await page.keyboard.press("Control+,");
  await page.locator(".settings-groups .row").nth(1).click();
  const section = page.locator("[aria-labelledby=auto-backups-title]");
  await section.locator(".button").click();
  await section.locator("input").nth(0).fill("/media/usb");
  await section.locator("input").nth(1).fill("correct horse battery");
  await section.locator("input").nth(2).fill("correct horse battery");
  await section.locator(".button-main").focus();
  await section.evaluate((element) => {
    element.scrollIntoView({ block: "end" });
  });
};

const STEPS = { start, create, invite, accept, write, backup: backUp };

export const WALK_THROUGH = (["en", "ja"] as const).flatMap((language) =>
  Object.entries(STEPS).map(([name, step]) => ({
    name: `guide-${name}-${language}`,
    query: `stage=first_start&empty&lang=${language}${step === accept ? "&invited" : ""}`,
    size: SIZE,
    steps: async (page: Page) => {
      await step(page, WORDS[language]);
      await page.mouse.move(640, 10);
    },
  })),
);
