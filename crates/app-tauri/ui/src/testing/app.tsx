// Starts the whole window on a mock, with every store as new, and finds its main parts. For tests
// only.
import { render, screen, within } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { App } from "../App";
import { connect } from "../ipc";
import { newMock, type Mock, type Scene } from "../ipc/mock";
import { loadScreens } from "../screens/deferred";
import { useApp } from "../stores/app";
import { listenAnew } from "../stores/news";

await loadScreens();

type Store = { getInitialState: () => object; setState: (state: object, all: true) => void };
type Refreshing = { refresh?: { cancel?: () => void } };

const MODULES = import.meta.glob<object>(["../stores/*.ts", "!../stores/*.test.ts"], {
  eager: true,
});

/** All of them: what one test leaves behind must not be seen in the next. */
const STORES = Object.values(MODULES).flatMap((module) =>
  Object.values(module).filter(
    (found): found is Store => typeof found === "function" && "getInitialState" in found,
  ),
);

/** A mock that the stores talk to; every store is as at the start. */
export function freshMock(scene: Partial<Scene> = {}): Mock {
  for (const store of STORES) {
    const initial: Refreshing = store.getInitialState();
    store.setState(initial, true);
    initial.refresh?.cancel?.();
  }
  listenAnew();
  const mock = newMock(scene);
  connect(mock.transport);
  return mock;
}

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
