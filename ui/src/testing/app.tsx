// Starts the whole window on a mock, with every store as new, and finds its main parts. For tests
// only.
import { act, render, screen, within } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { App } from "../App";
import { connect } from "../ipc";
import type { TopicView } from "../ipc/bindings";
import { newMock, topicId, type Mock, type Scene, type World } from "../ipc/mock";
import { addFamily, FAMILY } from "../ipc/mock/family";
import { withIds, type WorldEvent } from "../ipc/mock/world";
import type { Args, CommandName, Result } from "../ipc/transport";
import { loadScreens } from "../screens/deferred";
import { useApp } from "../stores/app/app";
import { resetQueries } from "../stores/app/queries";
import { applyBatch, listenAnew } from "../stores/app/start";
import { keep } from "../stores/app/storage";
import { useView } from "../stores/app/view";
import { useTopics } from "../stores/topics/topics";

await loadScreens();

type Store = { getInitialState: () => object; setState: (state: object, all: true) => void };

const MODULES = import.meta.glob<object>(
  ["../stores/**/*.ts", "!../stores/browser/**", "!../stores/**/*.test.ts"],
  { eager: true },
);

/** All of them: what one test leaves behind must not be seen in the next. */
const STORES = Object.values(MODULES).flatMap((module) =>
  Object.values(module).filter(
    (found): found is Store => typeof found === "function" && "getInitialState" in found,
  ),
);

/** A mock that the stores talk to; every store is as at the start. */
export function freshMock(scene: Partial<Scene> = {}): Mock {
  listenAnew();
  // The view comes last, because a change of the topic would send the deletions that still wait.
  const others = STORES.filter((store) => store !== (useView as object));
  for (const store of [...others, useView as Store]) {
    store.setState(store.getInitialState(), true);
  }
  resetQueries();
  const mock = newMock(scene);
  connect(mock.transport);
  return mock;
}

/** Hands events to the stores as one batch. */
export function applyEvents(events: readonly WorldEvent[]): void {
  applyBatch({ events: withIds(events) });
}

/** Holds back every call of a command until the returned function is called. */
export function holdBack({ transport }: Mock, held: CommandName): () => void {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  connect({
    ...transport,
    call: async (name, args) => {
      if (name === held) await released;
      return transport.call(name, args);
    },
  });
  return release;
}

export type Answers = { [K in CommandName]?: (args: Args<K>) => Result<K> };

/** Answers these commands in place of the mock, which learns no new logic. */
export function answerWith({ transport }: Mock, answers: Answers): void {
  connect({
    ...transport,
    call: async (name, args) => {
      const answer = answers[name];
      return answer === undefined ? transport.call(name, args) : answer(args);
    },
  });
}

/** The arguments of each call of a command. */
export const argsOf = ({ calls }: Mock, name: CommandName): object[] =>
  calls.filter((call) => call.name === name).map((call) => call.args);

export async function openApp(scene: Partial<Scene> = {}) {
  const mock = freshMock(scene);
  const user = userEvent.setup();
  void useApp.getState().start();
  const view = render(<App />);
  await screen.findAllByRole(scene.stage === "blocked" ? "alert" : "main");
  return { mock, user, view };
}

export const composer = () =>
  screen.getByRole<HTMLTextAreaElement>("textbox", { name: /Write to/ });

/** The list of topics at the left. */
export const topics = () => within(screen.getByRole("navigation", { name: "Topics" }));

export function postWith(text: RegExp | string): HTMLElement {
  const article = screen.getByText(text).closest("article");
  if (article === null) throw new Error("the text is in no post");
  return article;
}

/** The window with the topic that most pictures show. */
export async function openMeshLab() {
  const app = await openApp();
  await app.user.click(topics().getByRole("button", { name: /mesh-lab/ }));
  await screen.findByText(/13:00 works/);
  return app;
}

/** The window with the topics and talks of the family, at the topic with this key. */
export async function openFamily(
  key = FAMILY,
  scene: Partial<Scene> = {},
  prepare?: (world: World) => void,
) {
  const mock = freshMock(scene);
  addFamily(mock.world);
  prepare?.(mock.world);
  keep("topic", topicId(key));
  const user = userEvent.setup();
  void useApp.getState().start();
  const view = render(<App />);
  await screen.findAllByRole("article");
  return { mock, user, view };
}

/** Changes a topic on the page and in the mock, from which the page may read it again at any time. */
export function changeTopic({ world }: Mock, key: string, fields: Partial<TopicView>): void {
  const topic = world.topics.get(key);
  if (topic === undefined) throw new Error(`no topic ${key}`);
  Object.assign(topic, fields);
  act(() => {
    const store = useTopics.getState();
    store.set(store.topics.map((one) => (one.id === topic.id ? { ...one, ...fields } : one)));
  });
}

type User = ReturnType<typeof userEvent.setup>;

/** Chooses an item of the open menu that is behind "More". */
export async function chooseRare(user: User, name: string | RegExp): Promise<void> {
  await user.click(await screen.findByRole("menuitem", { name: "More" }));
  await user.click(screen.getByRole("menuitem", { name }));
}

/** Presses the pencil's key, and then one of its rows. */
export async function byPencil(user: User, name: string): Promise<void> {
  await user.keyboard("{Control>}n{/Control}");
  await user.click(within(screen.getByRole("dialog")).getByRole("button", { name }));
}
