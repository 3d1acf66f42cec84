// From an invite to a conversation, with a real Nostr relay on the loopback as the mailbox.
import type { BrowserContext, Page } from "@playwright/test";
import { DEADLINE_MS, TEST_TIMEOUT_MS } from "../../src/testing/deadline";
import { button, family, open, settingsFor, test, topic, viewAt } from "./mailbox";
import { expect, type KukuriNode, type Nodes, OFTEN, PHONE } from "./nodes";
import { composer, postTexts } from "./page";

const dialog = (page: Page) => page.getByRole("dialog");
const main = (page: Page) => page.locator("main");
const mainButton = (page: Page) => page.locator(".dialog-foot .button-main");
const words = (page: Page) => page.locator(".safety-words span");
const waitingTexts = (page: Page) => page.locator(".first-messages .post-text");
const mailboxTick = (page: Page) => page.getByRole("checkbox", { name: /Use a mailbox/ });

/** Names in a sentence have invisible marks around them. */
const sentence = (text: string) => new RegExp(text.replaceAll(/Aya|Ken|Oma/g, ".?$&.?"));

const keep = (page: Page, name: string) =>
  page.screenshot({ path: test.info().outputPath(`${name}.png`) });

/** Sends by the button, because Enter starts a new line on a phone. */
async function send(page: Page, text: string): Promise<void> {
  await composer(page).fill(text);
  await page.locator(".composer").getByRole("button", { name: /^Send/ }).click();
}

type Person = { node: KukuriNode; page: Page };

/** Goes through the first start, up to the dialog of the purpose. */
async function begin(
  { nodes, context, server }: { nodes: Nodes; context: BrowserContext; server: string },
  name: string,
  purpose: RegExp,
): Promise<Person> {
  const node = await nodes.start({ settings: settingsFor(server) });
  const page = await context.newPage();
  await node.signIn(page);
  await page.locator("#first-name").fill(name);
  await page.getByRole("radio", { name: purpose }).click();
  await button(page, "Open kukuri").click();
  return { node, page };
}

async function quit({ node, page }: Person): Promise<void> {
  await page.goto("about:blank");
  await node.stop();
}

/** Starts the person's kukuri, shows the topic, and quits after `act`. */
async function visit(person: Person, act: (page: Page) => Promise<void>): Promise<void> {
  await person.node.start();
  // A node answers before it has started its topics.
  await expect.poll(() => viewAt(person.node), OFTEN).toBeDefined();
  await person.page.goto(person.node.url + (await person.node.pathOf(topic)));
  await act(person.page);
  await quit(person);
}

async function openPanel(page: Page): Promise<void> {
  await expect(composer(page)).toBeVisible();
  if (!(await page.locator(".panel-links").isVisible())) await page.locator(".head-open").click();
}

/** Makes an invite in the open dialog, and returns the message for the guest with its words. */
async function makeInvite(page: Page): Promise<{ message: string; words: string[] }> {
  await button(page, "Make the invite").click();
  await expect(dialog(page)).toContainText("your computer lets them in when kukuri next runs");
  await expect(dialog(page)).not.toContainText("Keep kukuri running");
  await button(page, "Copy invite").click();
  const message = await page.evaluate(() => navigator.clipboard.readText());
  return { message, words: await words(page).allTextContents() };
}

async function preview(page: Page, message: string): Promise<void> {
  await page.locator("#join-invite").fill(message);
  await button(page, "Check the invite").click();
  await expect(words(page)).toHaveCount(5);
}

async function isDeposited(node: KukuriNode): Promise<void> {
  const show = () => node.request("mailbox.show", { topic });
  await expect.poll(show, OFTEN).toMatchObject({ waiting: 0, relays: [{ state: "ready" }] });
}

test.use({ permissions: ["clipboard-read", "clipboard-write"] });

for (const [device, options] of Object.entries({ desktop: {}, "phone @long": PHONE })) {
  test.describe(`on a ${device}`, () => {
    test.use(options);

    test("three people take every default, and never run together", async ({
      nodes,
      context,
      server,
    }) => {
      test.setTimeout(3 * TEST_TIMEOUT_MS);
      const world = { nodes, context, server };
      const host = new URL(server).host;

      const accept = async (name: string, invite: { message: string; words: string[] }) => {
        const guest = await begin(world, name, /Join with an invite/);
        const { page } = guest;
        await preview(page, invite.message);
        await expect(mailboxTick(page)).toBeChecked();
        await expect(dialog(page)).toContainText(host);
        await expect(words(page)).toHaveText(invite.words);
        await keep(page, "3-preview");
        await mainButton(page).click();
        await expect(main(page)).toContainText(
          sentence("You can close this. Aya’s kukuri lets you in when it next runs."),
        );
        await send(page, `from ${name}`);
        await expect(waitingTexts(page)).toHaveText([`from ${name}`]);
        await keep(page, "3-waiting");
        await button(page, "Compare the safety words").click();
        await expect(words(page)).toHaveText(invite.words);
        await quit(guest);
        return guest;
      };
      const admit = (name: string) => async (page: Page) => {
        await expect(main(page)).toContainText(
          sentence(`${name} has joined.* you can close kukuri`),
        );
        await expect(page.locator("body")).not.toContainText(/your (latest )?change/i);
        await keep(page, "4-admitted");
      };

      const aya = await begin(world, "Aya", /Start a private topic/);
      await aya.page.locator("#join-name").fill(topic);
      await expect(mailboxTick(aya.page)).toBeChecked();
      await expect(dialog(aya.page)).toContainText(host);
      await expect(dialog(aya.page)).toContainText("see your IP address");
      await keep(aya.page, "1-create");
      await button(aya.page, "Make the topic").click();
      await button(aya.page, "Invite somebody").click();
      const forKen = await makeInvite(aya.page);
      await keep(aya.page, "2-invite");
      const [made] = await aya.node.request("topic.invites", { topic });
      expect(made).toMatchObject({ once: true, is_kept: true });
      const lastsMs = Date.parse(made?.expires_at ?? "") - Date.parse(made?.at ?? "");
      expect(Math.round(lastsMs / 86_400_000)).toBe(7);
      await quit(aya);

      const ken = await accept("Ken", forKen);
      await visit(aya, admit("Ken"));
      await visit(ken, async (page) => {
        await expect(page.locator("main .delivery")).toHaveAttribute("data-state", "mailbox");
        await page.keyboard.press("Alt+3");
        await expect(page.locator(".connection h2")).toHaveText("Nobody else is online");
        await expect(page.locator(".connection")).toContainText("waits in the mailbox");
      });

      let forOma = forKen;
      await visit(aya, async (page) => {
        await expect(postTexts(page)).toHaveText(["from Ken"]);
        await expect(main(page)).not.toContainText("has joined");
        await send(page, "from Aya");
        await openPanel(page);
        await button(page, "Invite").click();
        forOma = await makeInvite(page);
      });
      const oma = await accept("Oma", forOma);
      await visit(aya, async (page) => {
        await admit("Oma")(page);
        await expect(page.locator("main .delivery")).toHaveAttribute("data-state", "mailbox");
      });

      await visit(oma, async (page) => {
        await expect(postTexts(page)).toHaveText(["from Aya", "from Oma"]);
        await expect(page.locator("main .delivery")).toHaveAttribute("data-state", "mailbox");
        await expect(page.locator("code")).toHaveCount(0);
        await keep(page, "5-joined");
        await openPanel(page);
        await expect(page.locator("[data-person]")).toHaveText([/Oma/, /Aya/, /Ken/]);
        await button(page, "Safety words").click();
        await expect(dialog(page)).toContainText(sentence("With Aya"));
        await expect(words(page)).toHaveText(forOma.words);
      });
      const everything = ["from Ken", "from Aya", "from Oma"];
      for (const person of [ken, aya, oma]) {
        await visit(person, async (page) => {
          await expect(postTexts(page)).toHaveText(everything);
          await isDeposited(person.node);
          if (person !== aya) return;
          await openPanel(page);
          await button(page, "Safety words").click();
          await expect(words(page)).toHaveText([...forOma.words, ...forKen.words]);
          await keep(page, "6-words");
        });
      }
    });
  });
}

test("a guest is told of a cut invite, says no and then yes, and learns of a revocation @long", async ({
  nodes,
  context,
  server,
}) => {
  const aya = await nodes.start({ name: "Aya", settings: settingsFor(server) });
  await aya.request("topic.create", { name: topic });
  await aya.request("mailbox.add", { topic });
  const { ticket, id } = await aya.request("topic.invite", { topic, once: true });
  await isDeposited(aya);
  await aya.stop();

  const oma = await begin({ nodes, context, server }, "Oma", /Join with an invite/);
  const { page } = oma;
  await preview(page, ticket.slice(0, -10));
  await expect(dialog(page)).toContainText("The end of this invite is missing");
  await expect(mailboxTick(page)).toHaveCount(0);
  await keep(page, "cut");
  await button(page, "Discard").click();
  await button(page, "New message or topic").first().click();
  await dialog(page).getByRole("button", { name: "Use an invite" }).click();
  await preview(page, ticket);
  await mailboxTick(page).uncheck();
  await mainButton(page).click();
  await expect(main(page)).toContainText(/Keep kukuri running.* You join as soon as/);
  await expect(main(page)).not.toContainText(/never expires|You can close/);
  expect((await viewAt(oma.node))?.mailbox).toMatchObject({ relays: [], is_off: true });

  await send(page, "helo");
  await send(page, "never mind");
  await expect(waitingTexts(page)).toHaveText(["helo", "never mind"]);
  const message = (text: string) => page.locator(".first-messages li", { hasText: text });
  await message("never mind").hover();
  await message("never mind").getByRole("button", { name: "Delete" }).click();
  await expect(waitingTexts(page)).toHaveText(["helo"]);
  await message("helo").hover();
  await message("helo").getByRole("button", { name: "Edit" }).click();
  await page.locator(".first-messages textarea").fill("hello");
  await button(page, "Save").click();
  await expect(waitingTexts(page)).toHaveText(["hello"]);

  await button(page, "Use the mailbox after all").click();
  await expect(main(page)).toContainText(new URL(server).host);
  await keep(page, "declined");
  await button(page, "Use it").click();
  await expect(main(page)).toContainText("You can close this.");
  await quit(oma);

  // She cannot reach the server, and so revokes the invite before she reads the request.
  delete aya.settings["mailbox.allow"];
  await aya.start();
  await aya.request("topic.revoke", { topic, invite: id });
  Object.assign(aya.settings, settingsFor(server));
  await aya.restart();
  await isDeposited(aya);
  await aya.stop();
  await visit(oma, async () => {
    await expect(main(page)).toContainText("This invite is no longer valid.");
    await expect(waitingTexts(page)).toHaveText(["hello"]);
    await keep(page, "no-longer-valid");
  });
});

test("a post that reaches nobody brings the offer of a mailbox to a plain member @long", async ({
  page,
  nodes,
  server,
}) => {
  const [mika, ken] = await family(nodes, server);
  await mika.stop();
  await open(ken, page);
  await send(page, "anybody there?");
  await expect(page.locator("main .delivery")).toHaveAttribute("data-state", "waiting");
  const offer = page.getByRole("region", { name: "Mailbox" });
  await expect(offer).toBeHidden();
  await expect(offer).toContainText(new URL(server).host, { timeout: 10_000 + DEADLINE_MS });
  await keep(page, "offer");
  await button(page, "Use it").click();
  await expect(offer).toBeHidden();
  await isDeposited(ken);
});

test("a browser shows the command for backups only when asked @long", async ({
  page,
  nodes,
  server,
}) => {
  const [mika] = await family(nodes, server);
  await open(mika, page);
  const reminders = page.locator(".reminders");
  await expect(reminders).toContainText("no backup");
  await expect(reminders).not.toContainText("kukuri backup");
  await button(page, "Set up backups").click();
  await expect(reminders).toContainText("kukuri backup --auto");
  const passphrase = mika.settings["keyring.passphrase_file"] ?? "";
  await mika.json("backup", "--auto", mika.folder, "--passphrase-file", passphrase);
  await expect(reminders).not.toContainText("backup");
});
