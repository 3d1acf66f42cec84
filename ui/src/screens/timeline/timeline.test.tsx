// What a topic shows when its posts cannot be read again.
import { act, screen } from "@testing-library/react";
import { expect, it } from "vitest";
import { connect } from "../../ipc";
import { unreachable } from "../../ipc/browser/errors";
import { topicId } from "../../ipc/mock";
import { useTimeline } from "../../stores/posts/timeline";
import { openMeshLab } from "../../testing/app";

it.each([
  ["a fault is named", new Error("the disk fails"), 1],
  ["an absent node is left to its own notice", unreachable(), 0],
])("the posts stay, and %s", async (_, thrown, notices) => {
  const { mock } = await openMeshLab();
  connect({
    ...mock.transport,
    call: (name, args) =>
      name === "read" || name === "posts"
        ? Promise.reject(thrown)
        : mock.transport.call(name, args),
  });
  await act(() => useTimeline.getState().reload(topicId("mesh-lab")));
  expect(screen.getByText(/13:00 works/)).toBeInTheDocument();
  expect(screen.queryAllByText("Could not load the messages")).toHaveLength(notices);
});
