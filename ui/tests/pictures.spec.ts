// Every screen as a picture, beside the kept one if any: both themes, both languages, wide and narrow.
// Each is also looked through for what keeps people out, contrast included.
import { execFileSync } from "node:child_process";
import { expect, test, type Locator, type Page } from "@playwright/test";
import { violationsOn } from "./axe";
import { DEFERRED_MS, open } from "./scene";
import { takePicture } from "./screenshot";
import { WALK_THROUGH } from "./walk-through";

const WIDE = { width: 1280, height: 800 };
const LARGE = { width: 1920, height: 1080 };
const NARROW = { width: 960, height: 640 };
const SMALL = { width: 720, height: 520 };

type Picture = {
  name: string;
  query: string;
  size?: { width: number; height: number };
  steps?: (page: Page) => Promise<void>;
};

const row = (page: Page, name: string) =>
  page.getByRole("navigation").first().getByRole("button", { name });
const chooseTopic = (name: string) => async (page: Page) => {
  await row(page, name).click();
  await page.mouse.move(640, 10);
};
const press = (keys: string) => async (page: Page) => {
  await page.locator(".feed-row").first().waitFor();
  await page.keyboard.press(keys);
};
const inOrder =
  (...steps: ((page: Page) => Promise<void>)[]) =>
  async (page: Page) => {
    for (const step of steps) await step(page);
  };
const feed = async (page: Page) => {
  await page.locator(".feed-row").first().waitFor();
};
const write = (text: string) => async (page: Page) => {
  await feed(page);
  await page.locator(".composer textarea").fill(text);
};
const openThread = async (page: Page) => {
  await page.locator(".replies").first().click();
  await page.locator(".tree-node").nth(6).waitFor();
  await page.mouse.move(640, 10);
};
const search = (text: string) => async (page: Page) => {
  await feed(page);
  await page.keyboard.press("Control+Shift+F");
  await page.locator(".search-field input").fill(text);
  await page.locator(".found").first().waitFor();
};
const connection = inOrder(chooseTopic("写真フィルム"), async (page) => {
  await page.keyboard.press("Alt+3");
  await page.locator(".folded .link").waitFor();
  await page.locator(".kept").waitFor();
});
const entries = inOrder(feed, async (page) => {
  await page.keyboard.press("Alt+2");
  await page.locator(".entry-row").nth(3).waitFor();
});
const noEntries = inOrder(chooseTopic("写真フィルム"), async (page) => {
  await page.keyboard.press("Alt+2");
  await page.locator(".empty").waitFor();
});
const keyRow = (page: Page, key: string) => page.locator(`.entry-row[data-key="${key}"]`);
const chooseKey = (key: string) => async (page: Page) => {
  await keyRow(page, key).click();
  await page.locator(".write").first().waitFor();
  await page.mouse.move(640, 10);
};
const hostileKey = async (page: Page) => {
  await page.locator('.entry-row[data-key^="hostile/"]').first().click();
  await page.locator(".write").first().waitFor();
  await page.mouse.move(640, 10);
};
/** Somebody else writes the key while it is changed here. */
const changedMeanwhile = async (page: Page) => {
  await keyRow(page, "meet/saturday").press("F2");
  await page.locator("#entry-text").fill('{"time":"15:00","place":"三条 駅前"}');
  await page.evaluate(() => {
    (window as unknown as { writeElsewhere: () => void }).writeElsewhere();
  });
  await page.keyboard.press("Control+Enter");
  await page.getByRole("alert").waitFor();
};
const settings = (group: number) => async (page: Page) => {
  await feed(page);
  await page.keyboard.press("Control+,");
  await page.locator(".settings-groups .row").nth(group).click();
  await page.mouse.move(640, 10);
};
const home = inOrder(feed, async (page) => {
  await page.keyboard.press("Alt+Home");
  await page.locator(".home article").first().waitFor();
});
const inbox = async (page: Page) => {
  await page.keyboard.press("Control+J");
  await page.locator(".inbox-item").first().waitFor();
  await page.mouse.move(640, 10);
};
/** Keeps three posts, of which one is deleted since, and one that is not here. */
const bookmarks = inOrder(feed, async (page) => {
  await page.evaluate(() => {
    (window as unknown as { keepSome: () => void }).keepSome();
  });
  await page.keyboard.press("Control+B");
  await page.locator(".bookmark").nth(3).waitFor();
  await page.mouse.move(640, 10);
});
const person = inOrder(feed, async (page) => {
  await page.locator(".post-person").last().click();
  await page.locator(".person-about").waitFor();
});
const chooseQuote = async (page: Page) => {
  await page.getByRole("menuitem", { name: /^(More|その他)$/ }).click();
  await page.locator(".menu-item", { has: page.locator(".lucide-quote") }).click();
  await page.locator("#quote-words").waitFor();
};
const quoteDialog = inOrder(feed, async (page) => {
  await page.locator("article", { hasText: "出町柳" }).click({ button: "right" });
  await chooseQuote(page);
  await page.locator("#quote-words").fill("I can bring the tools.");
});
/** A quote with words, and a repost. */
const quotes = inOrder(quoteDialog, async (page) => {
  await page.keyboard.press("Control+Enter");
  await page.locator("article .quote").click({ button: "right" });
  await chooseQuote(page);
  await page.locator(".dialog-foot .button-main").click();
  await page.locator(".post-reposted").waitFor();
  await page.mouse.move(640, 10);
});
const homeAnswer = inOrder(home, async (page) => {
  await page.locator(".home article").nth(0).focus();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("r");
  await page.locator(".home-answer textarea").fill("See you there.");
});
const devices = inOrder(settings(1), async (page) => {
  await page.locator(".device").nth(2).waitFor();
});
const restore = async (page: Page) => {
  await page.locator(".way").nth(2).click();
  await page.locator(".way-form input").first().fill("/media/usb/kukuri.backup");
  await page.locator(".way-form input").nth(1).fill("correct horse");
  await page.keyboard.press("Enter");
  await page.locator(".way-form .choice").nth(1).click();
};
const addDevice = inOrder(devices, async (page) => {
  await page.locator(".pairing-begin .button").click();
  await page.locator(".qr path").waitFor();
});
const otherDevice = async (page: Page) => {
  await page.locator(".way").nth(3).click();
  await page.keyboard.type("kukuridevice1");
  await page.keyboard.press("Enter");
  await page.getByRole("alert").waitFor();
};
/** The main button of the first start is in sight without scrolling. */
const openButton = async (page: Page) => {
  await expect(page.locator(".first-end .button")).toBeInViewport({ ratio: 1 });
};
const hoverPost = async (page: Page) => {
  await page.locator("article", { hasText: "出町柳" }).hover();
};
const MARKDOWN = `**Plan** for *Saturday*, see https://example.org/route?from=gate (or \`parts/\`):

- two injectors
- the **key**

1. meet
2. walk

> 13:00 works
> for me

\`\`\`
cargo run
\`\`\``;
const post = (text: string) =>
  inOrder(write(text), async (page) => {
    await page.keyboard.press("Enter");
    await expect(page.locator(".composer textarea")).toHaveValue("");
  });
const menuOf = (find: (page: Page) => Locator) => async (page: Page) => {
  await feed(page);
  await find(page).click({ button: "right" });
  await page.getByRole("menu").waitFor();
};

const homelab = inOrder(feed, async (page) => {
  // Where there is no room for the list of topics, too.
  await page.keyboard.press("Control+K");
  await page.keyboard.type("kobo");
  await page.keyboard.press("Enter");
  await page.locator(".quiet").first().waitFor();
  await page.locator(".composer-remark", { hasText: "4" }).waitFor();
});
const alone = inOrder(chooseTopic("北村家"), async (page) => {
  // Who belongs to a topic is asked at most once a second.
  await page.locator(".composer-remark", { hasText: "for you" }).waitFor();
});
const invite = inOrder(homelab, async (page) => {
  await page.keyboard.press("Control+I");
  await page.locator(".dialog-foot .button-main").click();
  await page.locator(".qr path").waitFor();
});
/** The invite of the mock, as somebody else would paste it. */
const checkInvite = inOrder(invite, async (page) => {
  await page.locator(".invite-made .details > .link").click();
  const text = await page.locator("#invite-text").inputValue();
  await page.keyboard.press("Escape");
  await page.keyboard.press("Control+N");
  await page.locator(".pencil-rows:last-child button").nth(1).click();
  await page.locator("#join-invite").fill(text);
  await page.keyboard.press("Enter");
  await page.locator(".dialog .safety-words").waitFor();
});
const removeMinato = inOrder(homelab, async (page) => {
  await page.locator(".member", { hasText: "みなと" }).click();
  await page.locator(".menu-danger").click();
  await page.locator(".dialog-foot .button-danger").waitFor();
});
const removed = inOrder(removeMinato, async (page) => {
  await page.locator(".dialog-foot .button-danger").click();
  await page.locator(".keyed").waitFor();
});
const topicMenu = (item: number) =>
  inOrder(homelab, async (page) => {
    await page.locator(".head-topic [aria-haspopup=menu]").click();
    await page.getByRole("menuitem").nth(item).click();
    await page.getByRole("dialog").waitFor();
  });

const invites = inOrder(homelab, async (page) => {
  await page.keyboard.press("Control+I");
  await page.getByRole("dialog").waitFor();
});
const makeBackup = inOrder(devices, async (page) => {
  await page.locator("[aria-labelledby=backup-title] .button").click();
  await page.locator(".backup-form input").nth(1).fill("correct horse battery");
});
const moveKey = inOrder(devices, async (page) => {
  await page.locator(".owner-key .button").click();
  await page.locator(".owner-key .input").first().fill("/media/usb/family.key");
});
const keyFile = inOrder(moveKey, async (page) => {
  await page.keyboard.press("Enter");
  await page.locator(".toast .icon-button").click();
  await page.locator(".owner-key .button").click();
  await page.locator(".owner-key .input").first().fill("/media/usb/family.key");
  await page.locator(".owner-key .choice").click();
  await page.locator(".owner-key .button-main").scrollIntoViewIfNeeded();
  await page.mouse.move(640, 10);
});

const checklist = inOrder(devices, async (page) => {
  await page.locator(".checklist").waitFor();
});
const removeDevice = inOrder(devices, async (page) => {
  await page.locator("li.device .button").last().click();
  await page.locator(".question").last().waitFor();
});
const thisDevice = (button: number, shown: string) =>
  inOrder(devices, async (page) => {
    await page.locator("[aria-labelledby=this-device-title] .button").nth(button).click();
    await page.locator(shown).waitFor();
  });
const closing = inOrder(feed, async (page) => {
  await page.evaluate("mock.close()");
  await page.locator(".dialog").waitFor();
});
const startOver = inOrder(async (page) => {
  await page.locator(".blocked-actions .button").nth(1).click();
  await page.locator(".dialog").waitFor();
});
const eraseProfile = thisDevice(1, ".dialog .lucide-key-round");
const erased = inOrder(eraseProfile, async (page) => {
  await page.locator(".dialog .checkbox").check();
  await page.locator(".dialog-foot .button-danger").click();
  await page.locator(".erased").waitFor();
});
const left = inOrder(feed, async (page) => {
  await page.locator(".row-fold").click();
  await page.locator(".row-fold + ul .row").click();
  await page.locator(".timeline-over .button").nth(1).waitFor();
  await page.locator(".timeline .notice-warn").waitFor();
  await page.mouse.move(640, 10);
});
const ofLeft = (button: number) =>
  inOrder(left, async (page) => {
    await page.locator(".timeline-over .button").nth(button).click();
    await page.getByRole("dialog").waitFor();
  });

const family = inOrder(feed, async (page) => {
  await page.locator(".row-post", { hasText: /9/ }).waitFor();
  await page.locator(".row .online-dot").first().waitFor();
});
const album = inOrder(family, async (page) => {
  await page.locator(".picture img").last().waitFor();
});
const gallery = async (page: Page) => {
  await page.keyboard.press("End");
  await page.locator(".beyond").waitFor({ state: "detached" });
  await page.locator("#open-gallery").click();
  await page.locator(".gallery .picture img").first().waitFor();
  await page.mouse.move(640, 10);
};
const attached = async (page: Page) => {
  await page.keyboard.press("Control+U");
  await page.locator(".tile-face").first().click();
  await page.locator(".tile-details .input").fill("Minato flies a white kite");
  await page.locator(".tile-original input").check();
  await page.mouse.move(640, 10);
};
const largeView = async (page: Page) => {
  await page.locator(".picture-open").nth(4).click();
  await page.locator(".viewer-stage [data-state=loaded]").waitFor();
  await page.mouse.move(640, 10);
};
const phoneCode = async (page: Page) => {
  await page.locator(".list-phone").click();
  await page.getByRole("button", { name: "Show code" }).click();
  await page.locator(".qr").waitFor();
  await page.mouse.move(640, 10);
};
const cropping = async (page: Page) => {
  await page.keyboard.press("Control+,");
  await page.locator(".setting .photo-buttons button").last().click();
  await page.locator(".setting .photo-buttons button:only-child").click();
  await page.locator(".crop-stage img[style*='width: 133']").waitFor();
  await page.locator(".crop-zoom input").fill("2");
  await page.locator(".crop-stage").hover();
  await page.mouse.down();
  await page.locator(".crop-stage").hover({ position: { x: 60, y: 200 } });
  await page.mouse.up();
  await page.mouse.move(640, 10);
};
const onTheWay = async (page: Page) => {
  await page.locator(".picture-progress").waitFor();
};
const inviteKnown = inOrder(family, chooseTopic("Book Circle"), async (page) => {
  await page.keyboard.press("Control+I");
  await page.locator(".invite-known .button").first().click();
  await page.locator(".invite-known [aria-disabled=true]").waitFor();
});
const rename = inOrder(family, async (page) => {
  await page.locator(".head-topic [aria-haspopup=menu]").click();
  await page.locator("[role=menuitem]:has(.lucide-pencil)").click();
  await page.getByRole("dialog").waitFor();
});

const receipts = async (page: Page) => {
  await page.locator(".delivery").last().click();
  await page.locator(".receipts li").first().waitFor();
};
const mailbox = inOrder(feed, async (page) => {
  await page.locator(".head-topic [aria-haspopup=menu]").click();
  await page.locator(".menu-item", { has: page.locator(".lucide-mailbox") }).click();
  await page.locator(".mailbox-host").first().waitFor();
  await page.mouse.move(640, 10);
});
const bubbleTools = async (page: Page) => {
  await page.locator(".bubble").nth(2).hover();
};
/** Own posts with each kind of Markdown, one of them edited, and the tools of a wide one. */
const richBubbles = async (page: Page) => {
  const field = page.locator(".timeline textarea");
  for (const text of [
    "For Sunday:\n- mochi\n- ~~oranges~~ tangerines\n\n> Train at 14:10",
    "Here is [the timetable](https://trains.example/sunday). Take the **express**: the local train stops everywhere, and takes twice as long.",
    "See you on Saturday",
  ]) {
    await field.fill(text);
    await field.press("Enter");
  }
  await page.locator(".post-text", { hasText: "See you on" }).waitFor();
  await field.press("ArrowUp");
  await page.locator(".post-edit textarea").fill("See you on Sunday");
  await page.keyboard.press("Enter");
  await page.locator(".stamp-edited").waitFor();
  await page.locator(".bubble", { hasText: "timetable" }).hover();
};
const emojiPicker = (words: string) => async (page: Page) => {
  await page.locator(".bubble").last().hover();
  await page.locator(".post-tools [aria-haspopup=dialog]").last().click();
  await page.locator(".emoji-list li").first().waitFor();
  await page.keyboard.press("PageDown");
  await page.keyboard.insertText(words);
  await page.mouse.move(640, 10);
};
/** A post that the node refuses, and then a reply that is being written. */
const refusedReply = inOrder(write("駅まで迎えに行くね"), async (page) => {
  await page.evaluate('mock.failNext("post", "disk_full")');
  await page.keyboard.press("Enter");
  await page.locator(".refused").waitFor();
  for (const key of ["Escape", "j", "r"]) await page.keyboard.press(key);
  await page.keyboard.insertText("わかりました");
});

const PICTURES: readonly Picture[] = [
  { name: "family-light", query: "family", steps: family },
  { name: "family-dark-ja", query: "family&lang=ja&theme=dark", steps: family },
  { name: "family-small", query: "family", size: SMALL, steps: feed },
  { name: "talk-light", query: "family&talk", steps: family },
  { name: "talk-dark-ja", query: "family&talk&lang=ja&theme=dark", steps: family },
  { name: "album-light", query: "family&album", steps: inOrder(album, gallery) },
  {
    name: "files-coming-dark-ja",
    query: "family&album&talk&lang=ja&theme=dark",
    steps: inOrder(album, onTheWay),
  },
  {
    name: "attaching-light",
    query: "family&album",
    steps: inOrder(album, chooseTopic("Film Photography"), attached),
  },
  { name: "photo-light", query: "family&album", size: NARROW, steps: inOrder(album, cropping) },
  { name: "large-view", query: "family&album", size: NARROW, steps: inOrder(album, largeView) },
  {
    name: "left-gallery-dark",
    query: "family&album&theme=dark",
    size: NARROW,
    steps: inOrder(album, async (page) => {
      await page.locator(".head-topic [aria-haspopup=menu]").click();
      await page.getByRole("menuitem").last().click();
      await page.locator(".dialog-foot .button-danger").click();
      await page.locator(".row-fold").click();
      await page.locator(".row-fold + ul .row").click();
      await page.getByRole("button", { name: "Photos and files" }).click();
      await page.locator(".gallery .picture img").first().waitFor();
      await page.locator(".toast").waitFor({ state: "detached" });
      await page.mouse.move(640, 10);
    }),
  },
  {
    name: "files-full-light",
    query: "family&album&full",
    steps: inOrder(album, async (page) => {
      await page.locator(".reminder", { hasText: "Files take" }).click();
      await page.locator(".main .notice-warn").waitFor();
      await page.mouse.move(640, 10);
    }),
  },
  {
    name: "settings-files-light-ja",
    query: "family&album&lang=ja",
    size: NARROW,
    steps: settings(8),
  },
  { name: "invite-known-dark", query: "family&theme=dark", steps: inviteKnown },
  { name: "rename-light-ja", query: "family&talk&lang=ja", steps: rename },
  {
    name: "main-light",
    query: "",
    steps: inOrder(
      write("13:00 is fine for me. I will bring two injectors and the tools, and the key for the"),
      hoverPost,
    ),
  },
  {
    name: "main-dark-ja",
    query: "lang=ja&theme=dark",
    steps: inOrder(
      write("13時で大丈夫です。インジェクター 2 台と工具を持っていきます。鍵は"),
      hoverPost,
    ),
  },
  { name: "main-dark-narrow", query: "theme=dark", size: NARROW, steps: feed },
  { name: "main-light-ja-narrow", query: "lang=ja", size: NARROW, steps: feed },
  {
    name: "main-large-dark-ja",
    query: "lang=ja&theme=dark",
    size: LARGE,
    steps: inOrder(feed, async (page) => {
      // All posts are in sight, so there is nothing below.
      await expect(page.locator(".below")).toHaveCount(0);
    }),
  },
  { name: "markdown-light", query: "", steps: post(MARKDOWN) },
  { name: "markdown-dark-ja", query: "lang=ja&theme=dark", steps: post(MARKDOWN) },
  {
    name: "link-light-ja",
    query: "lang=ja",
    size: NARROW,
    steps: inOrder(post("https://example.org/route?from=gate"), async (page) => {
      await page.getByRole("link").click();
      await page.getByRole("dialog").waitFor();
    }),
  },
  {
    name: "post-menu-dark",
    query: "theme=dark",
    size: NARROW,
    steps: menuOf((page) => page.locator("article", { hasText: "出町柳" })),
  },
  {
    name: "topic-menu-light-ja",
    query: "lang=ja",
    size: NARROW,
    steps: menuOf((page) => row(page, "mesh-lab")),
  },
  { name: "main-small", query: "", size: SMALL, steps: feed },
  { name: "thread-light", query: "", steps: inOrder(feed, openThread) },
  {
    name: "thread-dark-ja-narrow",
    query: "lang=ja&theme=dark",
    size: NARROW,
    steps: inOrder(feed, openThread),
  },
  { name: "search-light", query: "", steps: search("アンテナ") },
  { name: "search-dark-ja", query: "lang=ja&theme=dark", size: NARROW, steps: search("アンテナ") },
  { name: "connection-light", query: "", steps: connection },
  { name: "connection-dark-ja", query: "lang=ja&theme=dark", steps: connection },
  {
    name: "connection-private-ja",
    query: "family&lang=ja",
    steps: inOrder(family, press("Alt+3"), async (page) => {
      await page.locator(".route").nth(3).waitFor();
    }),
  },
  { name: "connection-narrow", query: "", size: NARROW, steps: connection },
  {
    name: "connected-dark",
    query: "theme=dark",
    steps: inOrder(press("Alt+3"), async (page) => {
      await page.locator(".folded .link").click();
      await page.locator(".lane").first().waitFor();
    }),
  },
  { name: "entries-light", query: "", steps: inOrder(entries, chooseKey("meet/saturday")) },
  {
    name: "entries-dark-ja",
    query: "lang=ja&theme=dark",
    steps: inOrder(entries, chooseKey("meet/saturday")),
  },
  { name: "entries-narrow-light-ja", query: "lang=ja", size: NARROW, steps: entries },
  {
    name: "entry-narrow-dark",
    query: "theme=dark",
    size: NARROW,
    steps: inOrder(entries, chooseKey("wiki/start")),
  },
  { name: "entries-small", query: "", size: SMALL, steps: entries },
  { name: "entries-empty-light", query: "", size: NARROW, steps: noEntries },
  { name: "entries-empty-dark-ja", query: "lang=ja&theme=dark", size: NARROW, steps: noEntries },
  { name: "entries-hostile", query: "hostile", steps: inOrder(entries, hostileKey) },
  {
    name: "entry-changed-light-ja",
    query: "lang=ja",
    size: NARROW,
    steps: inOrder(entries, changedMeanwhile),
  },
  { name: "entry-changed-dark", query: "theme=dark", steps: inOrder(entries, changedMeanwhile) },
  {
    name: "entry-delete-light",
    query: "",
    size: NARROW,
    steps: inOrder(entries, chooseKey("channel"), async (page) => {
      await page.getByRole("button", { name: "Delete the key" }).click();
      await page.getByRole("dialog").waitFor();
    }),
  },
  {
    name: "kept-narrow-ja",
    query: "lang=ja",
    size: NARROW,
    steps: inOrder(chooseTopic("自作キーボード"), press("Alt+3"), async (page) => {
      await page.locator(".kept").waitFor();
    }),
  },
  { name: "attached-narrow-ja", query: "attached&lang=ja", size: NARROW, steps: press("Alt+3") },
  { name: "members-narrow-ja", query: "lang=ja", size: NARROW, steps: press("Control+M") },
  {
    name: "first-start-light",
    query: "stage=first_start",
    steps: async (page) => {
      await page.locator("#first-name").fill("Aya Kitamura");
    },
  },
  { name: "first-start-dark-ja", query: "stage=first_start&lang=ja&theme=dark" },
  { name: "first-start-small", query: "stage=first_start", size: SMALL, steps: openButton },
  {
    name: "first-start-small-ja",
    query: "stage=first_start&lang=ja",
    size: SMALL,
    steps: inOrder(openButton, async (page) => {
      await page.locator("[name=purpose][value=public]").check();
      for (const topic of ["自作キーボード", "写真フィルム", "mesh-lab"]) {
        await page.locator(".first-add").fill(topic);
        await page.locator(".first-add").press("Enter");
      }
      await openButton(page);
      await expect(page.locator(".first-add")).toBeInViewport({ ratio: 1 });
    }),
  },
  { name: "blocked-light", query: "stage=blocked", size: NARROW },
  { name: "blocked-dark-ja", query: "stage=blocked&lang=ja&theme=dark", size: NARROW },
  { name: "passphrase-light", query: "stage=blocked&sealed", size: NARROW },
  { name: "start-over-ja", query: "stage=blocked&sealed&lang=ja", size: SMALL, steps: startOver },
  { name: "closing-light", query: "family", size: NARROW, steps: closing },
  { name: "closing-dark-ja", query: "family&lang=ja&theme=dark", size: SMALL, steps: closing },
  { name: "settings-finding-light", query: "", steps: settings(4) },
  { name: "settings-you-dark-ja", query: "lang=ja&theme=dark", steps: settings(0) },
  { name: "settings-appearance-small-ja", query: "lang=ja", size: SMALL, steps: settings(5) },
  { name: "settings-about-narrow", query: "", size: NARROW, steps: settings(9) },
  { name: "settings-devices-light", query: "private", steps: devices },
  { name: "settings-devices-dark-ja", query: "private&lang=ja&theme=dark", steps: devices },
  { name: "settings-notifications-dark", query: "private&theme=dark", steps: settings(6) },
  { name: "settings-notifications-light-ja", query: "lang=ja", size: NARROW, steps: settings(6) },
  { name: "add-device-light", query: "private", steps: addDevice },
  { name: "add-device-dark-ja", query: "private&lang=ja&theme=dark", steps: addDevice },
  { name: "add-device-small", query: "private", size: SMALL, steps: addDevice },
  { name: "other-device-light", query: "stage=first_start", steps: otherDevice },
  {
    name: "other-device-dark-ja",
    query: "stage=first_start&lang=ja&theme=dark",
    size: NARROW,
    steps: otherDevice,
  },
  { name: "restore-light", query: "private&stage=first_start", steps: restore },
  {
    name: "restore-dark-ja",
    query: "private&stage=first_start&lang=ja&theme=dark",
    size: NARROW,
    steps: restore,
  },
  { name: "home-light", query: "private&requests", steps: inOrder(home, inbox) },
  {
    name: "home-dark-ja",
    query: "private&requests&lang=ja&theme=dark",
    steps: inOrder(home, inbox),
  },
  { name: "home-answer-dark", query: "theme=dark", size: NARROW, steps: homeAnswer },
  { name: "inbox-narrow-light-ja", query: "lang=ja", size: NARROW, steps: inOrder(feed, inbox) },
  { name: "bookmarks-light", query: "", steps: bookmarks },
  { name: "bookmarks-dark-ja", query: "lang=ja&theme=dark", size: NARROW, steps: bookmarks },
  { name: "person-light", query: "", steps: person },
  { name: "person-dark-ja", query: "lang=ja&theme=dark", size: SMALL, steps: person },
  { name: "quote-light", query: "", size: SMALL, steps: quoteDialog },
  { name: "quote-dark-ja", query: "lang=ja&theme=dark", steps: quoteDialog },
  { name: "quotes-light-ja", query: "lang=ja", steps: quotes },
  { name: "quotes-dark", query: "theme=dark", size: NARROW, steps: quotes },
  { name: "empty-light", query: "", size: NARROW, steps: chooseTopic("写真フィルム") },
  { name: "no-topics-ja", query: "lang=ja&empty", size: NARROW },
  {
    name: "disk-full-light",
    query: "disk-full",
    size: NARROW,
    steps: inOrder(write("土曜の件、了解です。鍵は私が…"), async (page) => {
      await page.keyboard.press("Control+Enter");
      await page.getByRole("alert").waitFor();
    }),
  },
  {
    name: "offline-dark-ja",
    query: "offline&lang=ja&theme=dark",
    size: NARROW,
    steps: inOrder(feed, async (page) => {
      await page.locator(".trouble").waitFor();
    }),
  },
  {
    name: "hostile-light",
    query: "hostile",
    size: NARROW,
    steps: inOrder(chooseTopic("announcements"), feed),
  },
  {
    name: "palette-dark",
    query: "theme=dark",
    size: NARROW,
    steps: inOrder(press("Control+K"), async (page) => {
      await page.keyboard.type("キー");
    }),
  },
  {
    name: "private-light",
    query: "private",
    steps: inOrder(homelab, write("I think it is with @Ke")),
  },
  { name: "private-dark-ja", query: "private&lang=ja&theme=dark", steps: homelab },
  { name: "private-large", query: "private", size: LARGE, steps: homelab },
  { name: "private-small-dark", query: "private&theme=dark", size: SMALL, steps: homelab },
  { name: "private-alone-light", query: "private", size: NARROW, steps: alone },
  {
    name: "private-waits-dark-ja",
    query: "private&lang=ja&theme=dark",
    size: NARROW,
    steps: chooseTopic("boat-share"),
  },
  { name: "invite-light", query: "private", steps: invite },
  { name: "invite-small-dark-ja", query: "private&lang=ja&theme=dark", size: SMALL, steps: invite },
  { name: "check-invite-light", query: "private", steps: checkInvite },
  { name: "check-invite-dark-ja", query: "private&lang=ja&theme=dark", steps: checkInvite },
  { name: "remove-light", query: "private", steps: removeMinato },
  { name: "remove-dark-ja", query: "private&lang=ja&theme=dark", steps: removeMinato },
  { name: "removed-light", query: "private", steps: removed },
  { name: "changes-light-ja", query: "private&lang=ja", steps: topicMenu(1) },
  { name: "new-key-dark", query: "private&theme=dark", size: NARROW, steps: topicMenu(2) },
  { name: "removed-dark-ja", query: "private&lang=ja&theme=dark", steps: removed },
  { name: "changes-dark", query: "private&theme=dark", steps: topicMenu(1) },
  { name: "new-key-light-ja", query: "private&lang=ja", size: NARROW, steps: topicMenu(2) },
  { name: "invites-light", query: "private", steps: invites },
  { name: "invites-dark-ja", query: "private&lang=ja&theme=dark", steps: invites },
  { name: "make-backup-light", query: "private", steps: makeBackup },
  { name: "make-backup-dark-ja", query: "private&lang=ja&theme=dark", steps: makeBackup },
  { name: "owner-move-light", query: "private", steps: moveKey },
  { name: "owner-move-dark-ja", query: "private&lang=ja&theme=dark", size: SMALL, steps: moveKey },
  { name: "owner-file-light", query: "private&first-member", steps: keyFile },
  { name: "owner-file-dark-ja", query: "private&first-member&lang=ja&theme=dark", steps: keyFile },
  { name: "checklist-light", query: "private&lost", steps: checklist },
  { name: "checklist-dark-ja", query: "private&lost&lang=ja&theme=dark", steps: checklist },
  { name: "theft-light", query: "private&lost&theft", size: LARGE, steps: checklist },
  {
    name: "theft-dark-ja",
    query: "private&lost&theft&lang=ja&theme=dark",
    size: LARGE,
    steps: checklist,
  },
  { name: "remove-device-light", query: "private", steps: removeDevice },
  {
    name: "remove-device-dark-ja",
    query: "private&lang=ja&theme=dark",
    size: NARROW,
    steps: removeDevice,
  },
  {
    name: "pair-again-light-ja",
    query: "private&lang=ja",
    size: NARROW,
    steps: thisDevice(0, ".dialog"),
  },
  { name: "erase-profile-dark", query: "private&theme=dark", size: NARROW, steps: eraseProfile },
  { name: "erased-light-ja", query: "private&lang=ja", size: SMALL, steps: erased },
  { name: "left-light", query: "private&left", steps: left },
  { name: "return-light", query: "private&left", size: NARROW, steps: ofLeft(0) },
  { name: "erase-topic-dark-ja", query: "private&left&lang=ja&theme=dark", steps: ofLeft(1) },
  { name: "departed-dark", query: "private&departed&theme=dark", steps: homelab },
  {
    name: "anew-light",
    query: "anew",
    size: NARROW,
    steps: inOrder(feed, inbox, async (page) => {
      await page.locator(".safety-words").waitFor();
    }),
  },
  { name: "receipts-light", query: "family", steps: receipts },
  { name: "receipts-dark-ja", query: "family&theme=dark&lang=ja", size: NARROW, steps: receipts },
  { name: "mailbox-off-light", query: "family", size: NARROW, steps: mailbox },
  {
    name: "mailbox-on-dark-ja",
    query: "family&mailbox&theme=dark&lang=ja",
    size: NARROW,
    steps: mailbox,
  },
  { name: "mailbox-proposal-light", query: "family&mailbox=proposed", size: NARROW, steps: feed },
  { name: "bubble-tools-dark-ja", query: "family&talk&theme=dark&lang=ja", steps: bubbleTools },
  { name: "bubbles-markdown-light", query: "family", steps: richBubbles },
  { name: "emoji-light", query: "family", steps: emojiPicker("") },
  {
    name: "emoji-dark-ja",
    query: "family&theme=dark&lang=ja",
    size: SMALL,
    steps: emojiPicker("ねこ"),
  },
  { name: "reply-light-ja", query: "family&lang=ja", size: NARROW, steps: refusedReply },
  { name: "join-light-ja", query: "lang=ja", size: NARROW, steps: press("Control+N") },
  { name: "browsers-light", query: "family", steps: phoneCode },
  { name: "shortcuts-light", query: "", steps: press("F1") },
  ...WALK_THROUGH,
];

test.beforeAll(() => {
  const font = execFileSync("fc-match", ["Noto Sans CJK JP:lang=ja", "family"], {
    encoding: "utf8",
  });
  expect(font, "the pictures need Debian's fonts-noto-cjk").toContain("Noto Sans CJK JP");
});

for (const picture of PICTURES) {
  test(picture.name, async ({ page }) => {
    await page.setViewportSize(picture.size ?? WIDE);
    // The window is never in front: what is shown would be marked as read, sooner or later.
    await page.addInitScript(() => {
      document.hasFocus = () => false;
    });
    const complaints = await open(page, picture.query);
    await picture.steps?.(page);
    // Fires their timers now, so that a fast machine takes the same picture as a slow one.
    await page.clock.runFor(DEFERRED_MS);
    await takePicture(page, picture.name);
    expect(complaints).toEqual([]);
    expect(await violationsOn(page)).toEqual([]);
  });
}

test("all five safety words are in sight at a phone's width", async ({ page }) => {
  await page.setViewportSize(WIDE);
  await open(page, "private");
  await checkInvite(page);
  await page.setViewportSize({ width: 360, height: 780 });
  const words = page.locator(".dialog .safety-words");
  await expect.poll(() => words.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
});
