// The search against a real node, while the words are typed.
import { expect, test } from "./nodes";
import { openLobby } from "./page";

test("a search finds the start of a word, and waits for an input method", async ({
  page,
  nodes,
}) => {
  const node = await openLobby(page, nodes);
  for (const text of ["Two tickets", "ラーメン⭐"])
    await node.request("post", { topic: "lobby", text });
  await page.keyboard.press("Control+f");
  const search = page.getByRole("search");
  const field = search.getByRole("textbox");
  await field.fill("tick");
  await expect(search.locator("mark")).toHaveText("tick");

  await field.fill("");
  const keyboard = await page.context().newCDPSession(page);
  const compose = (text: string) =>
    keyboard.send("Input.imeSetComposition", {
      text,
      selectionStart: text.length,
      selectionEnd: text.length,
    });
  await compose("らー");
  await expect(search.locator("mark")).toHaveText("ラー");
  await compose("らーｍ");
  await expect(search.locator(".empty")).toContainText("Nobody else sees");
  await keyboard.send("Input.insertText", { text: "らーｍ" });
  await expect(search.locator(".empty")).toContainText("Nothing found");
});
