import { act, screen, waitFor } from "@testing-library/react";
import { describe, expect, it } from "vitest";
import { useTopics } from "../../stores/topics/topics";
import { openApp } from "../../testing/app";

const argsOf = (mock: Awaited<ReturnType<typeof openApp>>["mock"], name: string) =>
  mock.calls.find((call) => call.name === name)?.args;

describe("first start", () => {
  it("asks for a name, takes topics, and opens", async () => {
    const { user, mock } = await openApp({ stage: "first_start" });
    expect(screen.getByText(/no independent security review/)).toBeVisible();
    await user.click(screen.getByRole("button", { name: "Open kukuri" }));
    expect(screen.getByRole("alert")).toHaveTextContent("Type a name first");
    await user.type(screen.getByRole("textbox", { name: /people call you/ }), "Aya Kitamura");
    await user.keyboard("{Enter}");
    expect(screen.getByRole("alert")).toHaveTextContent("Choose one");
    await user.click(screen.getByRole("radio", { name: /Look around/ }));
    await user.click(screen.getByRole("checkbox", { name: /announcements/ }));
    await user.type(screen.getByRole("textbox", { name: "Add a topic" }), "自作キーボード{Enter}");
    expect(screen.getByRole("checkbox", { name: /自作キーボード/ })).toBeChecked();
    await user.click(screen.getByRole("button", { name: "Open kukuri" }));
    await screen.findByRole("navigation", { name: "Topics" });
    expect(argsOf(mock, "finish_first_start")).toEqual({
      name: "Aya Kitamura",
      topics: ["global", "自作キーボード"],
    });
  });

  it("describes the suggested topics as open to all, and none as official", async () => {
    const { user } = await openApp({ stage: "first_start" });
    await user.click(screen.getByRole("radio", { name: /Look around/ }));
    expect(screen.getByRole("checkbox", { name: /global.*Open to all/ })).toBeVisible();
    const name = /announcements.*Open to all. Nothing here is official/;
    expect(screen.getByRole("checkbox", { name })).toBeVisible();
  });

  it("opens by Enter, once no topic is left to add", async () => {
    const { user, mock } = await openApp({ stage: "first_start" });
    await user.type(screen.getByRole("textbox", { name: /people call you/ }), "Aya");
    await user.click(screen.getByRole("radio", { name: /Look around/ }));
    const field = screen.getByRole("textbox", { name: "Add a topic" });
    await user.type(field, "tea-club{Enter}");
    expect(argsOf(mock, "finish_first_start")).toBeUndefined();
    await user.type(field, "{Enter}");
    await screen.findByRole("navigation", { name: "Topics" });
    const topics = ["global", "announcements", "tea-club"];
    expect(argsOf(mock, "finish_first_start")).toEqual({ name: "Aya", topics });
  });

  it("changes the language at once", async () => {
    const { user } = await openApp({ stage: "first_start" });
    await user.click(screen.getByRole("button", { name: /English/ }));
    expect(await screen.findByText("どのように始めますか？")).toBeVisible();
    expect(document.documentElement.lang).toBe("ja");
  });

  it("goes to the field of a way that was clicked, and stays among the ways for the arrows", async () => {
    const { user } = await openApp({ stage: "first_start" });
    await user.click(screen.getByText("Restore a backup"));
    await waitFor(() => {
      expect(screen.getByLabelText("Backup file or folder")).toHaveFocus();
    });
    await user.tab({ shift: true });
    expect(screen.getByRole("radio", { name: /Restore a backup/ })).toHaveFocus();
    await user.keyboard("{ArrowDown}");
    expect(screen.getByLabelText("Pairing code from your other device")).toBeVisible();
    await act(() => new Promise((done) => requestAnimationFrame(done)));
    expect(screen.getByRole("radio", { name: /on another device/ })).toHaveFocus();
  });

  it("takes a key that somebody has, and asks whether that is them", async () => {
    const { user, mock } = await openApp({ stage: "first_start" });
    await user.click(screen.getByRole("radio", { name: /I already have a key/ }));
    const field = screen.getByLabelText("Secret key, nsec or ncryptsec");
    await waitFor(() => {
      expect(field).toHaveFocus();
    });
    expect(field).toHaveAttribute("type", "password");
    await user.type(field, "npub1abc{Enter}");
    expect(await screen.findByRole("alert")).toHaveTextContent("This is a public key");
    await user.clear(field);
    await user.type(field, "ncryptsec1abc");
    await user.type(screen.getByLabelText("Its passphrase"), "wrong{Enter}");
    expect(await screen.findByRole("alert")).toHaveTextContent("The passphrase is wrong");
    await user.clear(screen.getByLabelText("Its passphrase"));
    await user.type(screen.getByLabelText("Its passphrase"), "correct horse{Enter}");
    expect(await screen.findByText("Is this you?")).toBeVisible();
    expect(screen.getByRole("textbox", { name: /people call you/ })).toHaveFocus();
    expect(screen.queryByLabelText("Secret key, nsec or ncryptsec")).toBeNull();
    expect(mock.calls.some((call) => call.name === "finish_first_start")).toBe(false);
  });

  it("never opens with a new key for somebody who has one", async () => {
    const { user, mock } = await openApp({ stage: "first_start" });
    const open = () => user.click(screen.getByRole("button", { name: "Open kukuri" }));
    await user.type(screen.getByRole("textbox", { name: /people call you/ }), "Aya");
    await user.click(screen.getByRole("radio", { name: /I already have a key/ }));
    await open();
    expect(await screen.findByRole("alert")).toHaveTextContent("This is not a secret key");
    const field = screen.getByLabelText("Secret key, nsec or ncryptsec");
    expect(field).toHaveFocus();
    await user.type(field, "nsec1abc");
    await open();
    expect(await screen.findByText("Is this you?")).toBeVisible();
    expect(argsOf(mock, "finish_first_start")).toBeUndefined();
    await user.click(screen.getByRole("radio", { name: /Look around/ }));
    await open();
    await screen.findByRole("navigation", { name: "Topics" });
    expect(argsOf(mock, "finish_first_start")).toMatchObject({ name: "Aya" });
  });

  it("says nothing more of a refused key to somebody who begins with a new one", async () => {
    const { user } = await openApp({ stage: "first_start" });
    await user.click(screen.getByRole("radio", { name: /I already have a key/ }));
    await user.type(screen.getByLabelText("Secret key, nsec or ncryptsec"), "wrong{Enter}");
    await screen.findByRole("alert");
    await user.click(screen.getByRole("radio", { name: /I am new here/ }));
    expect(screen.queryByRole("alert")).toBeNull();
  });
});

describe("blocked keys", () => {
  it("keeps the keys of a new profile in a file with the own passphrase", async () => {
    const { user, mock } = await openApp({ stage: "blocked" });
    expect(screen.getByRole("heading")).toHaveTextContent("keyring cannot keep your key");
    const field = screen.getByLabelText("Passphrase");
    await user.type(field, "short{Enter}");
    expect(screen.getByText(/Too short/)).toBeVisible();
    expect(argsOf(mock, "keep_keys_in_file")).toBeUndefined();
    await user.clear(field);
    await user.type(field, "four words make one{Enter}");
    await screen.findByRole("navigation", { name: "Topics" });
    expect(argsOf(mock, "keep_keys_in_file")).toEqual({ passphrase: "four words make one" });
  });

  it("keeps them with a passphrase that kukuri makes", async () => {
    const { user, mock } = await openApp({ stage: "blocked" });
    await user.click(screen.getByRole("radio", { name: /that kukuri makes/ }));
    expect(screen.getByText(/default\/passphrase/)).toBeVisible();
    await user.click(screen.getByRole("button", { name: "Continue" }));
    await screen.findByRole("navigation", { name: "Topics" });
    expect(argsOf(mock, "keep_keys_in_file")).toEqual({ passphrase: null });
  });

  it("asks the keyring again", async () => {
    const { user, mock } = await openApp({ stage: "blocked" });
    mock.world.stage = "ready";
    await user.click(screen.getByRole("button", { name: "Ask again" }));
    expect(await screen.findByRole("navigation", { name: "Topics" })).toBeVisible();
  });

  it("takes the passphrase of a sealed file, and names the file that failed", async () => {
    const { user, mock } = await openApp({
      stage: "blocked",
      keys: { kind: "type_passphrase", vault: "/home/vault", passphrase_file: "/run/phrase" },
    });
    expect(screen.getByRole("heading")).toHaveTextContent("cannot use the passphrase file");
    expect(screen.getByText(/\/run\/phrase/)).toBeVisible();
    await user.type(screen.getByLabelText("Passphrase"), "correct horse{Enter}");
    await screen.findByRole("navigation", { name: "Topics" });
    expect(argsOf(mock, "unlock")).toEqual({ passphrase: "correct horse" });
  });

  it("lets somebody who forgot the passphrase start over, once they are sure", async () => {
    const { user, mock } = await openApp({
      stage: "blocked",
      keys: { kind: "type_passphrase", vault: "/home/vault", passphrase_file: null },
    });
    await user.click(screen.getByRole("button", { name: "I forgot the passphrase" }));
    expect(screen.getByRole("dialog")).toHaveTextContent("deletes your key");
    expect(screen.getByRole("button", { name: "Cancel" })).toHaveFocus();
    const erase = screen.getByRole("button", { name: "Erase and start over" });
    expect(erase).toBeDisabled();
    await user.click(screen.getByRole("checkbox", { name: /cannot be undone/ }));
    mock.failNext("start_over", "in_use");
    await user.click(erase);
    expect(await screen.findByText("Could not erase the profile")).toBeVisible();
    await user.click(erase);
    expect(mock.calls.filter((call) => call.name === "start_over")).toHaveLength(2);
  });
});

describe("a node of another process", () => {
  it("is followed by another one when it ends, and what is open stays open", async () => {
    const { mock } = await openApp({ attachedTo: 4242 });
    const opened = mock.calls.filter((call) => call.name === "init_p2p").length;
    mock.world.scene.attachedTo = null;
    act(() => {
      mock.end();
    });
    await screen.findByRole("navigation", { name: "Topics" });
    expect(mock.calls.filter((call) => call.name === "init_p2p")).toHaveLength(opened + 1);
    const [first] = useTopics.getState().topics;
    if (first === undefined) throw new Error("there are topics");
    act(() => {
      mock.tell({ topic: first.name, type: "topic_left" });
    });
    expect(await screen.findByRole("navigation", { name: "Topics" })).toBeVisible();
  });
});
