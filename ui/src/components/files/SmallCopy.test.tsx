import { act, fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import type { Availability } from "../../domain/files";
import { drawingOf } from "../../ipc/mock/drawings";
import { FAMILY, familyOf } from "../../ipc/mock/family";
import { advance, pictureOf, withFiles } from "../../ipc/mock/files";
import { made } from "../../ipc/mock/posts";
import { openFamily } from "../../testing/app";

/** The mock draws what an id begins with. */
const COPY = "lake-copy";

/** A post arrives after its copy, so only a read names the copy. */
async function receivePicture(state: Partial<Availability>) {
  const { mock } = await openFamily();
  const file = pictureOf("lake", { alt: "A lake" });
  const post = made(familyOf(mock.world).mika, Date.now(), "");
  mock.world.posts.get(FAMILY)?.push(withFiles(post, [{ ...file, small_copy: COPY }]));
  const change = (now: Partial<Availability>) =>
    act(async () => {
      advance(mock.world, file.id, now);
      await Promise.resolve();
    });
  await change(state);
  act(() => {
    mock.tell({ topic: FAMILY, type: "post", arrival: "fetched", ...withFiles(post, [file]) });
  });
  await screen.findByRole("button", { name: "A lake" });
  return { change };
}

const copy = () => document.querySelector(".picture-copy img");

const findImage = (selector: string) =>
  waitFor(() => {
    const image = document.querySelector(selector);
    if (image === null) throw new Error(`no ${selector}`);
    return image;
  });

it("shows a marked copy until the picture has loaded", async () => {
  const { change } = await receivePicture({ state: "nobody", is_wanted: true });
  const image = await findImage(".picture-copy img");
  expect(image).toHaveAttribute("src", drawingOf(COPY));
  expect(screen.queryByText("Small copy")).toBeNull();
  fireEvent.load(image);
  screen.getByText("Small copy");

  await change({ state: "here" });
  const real = await findImage(".picture-open img");
  expect(copy()).toBe(image);
  fireEvent.load(real);
  expect(copy()).toBeNull();
  expect(screen.queryByText("Small copy")).toBeNull();
});

it("shows no copy of a picture that needs a click, or was forgotten", async () => {
  const { change } = await receivePicture({ state: "nobody", is_wanted: true });
  for (const state of ["absent", "forgotten"] as const) {
    await findImage(".picture-copy img");
    await change({ state, is_wanted: false });
    expect(copy()).toBeNull();
    await change({ state: "nobody", is_wanted: true });
  }
});

it("leaves the placeholder if the copy does not load", async () => {
  await receivePicture({ state: "nobody", is_wanted: true });
  fireEvent.error(await findImage(".picture-copy img"));
  expect(copy()).toBeNull();
  expect(document.querySelector(".picture-blur")).not.toBeNull();
});
