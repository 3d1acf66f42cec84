import { expect, it } from "vitest";
import { messageParser } from "./sse";

const STREAM =
  ': hello\n\nid: 7\ndata: {"a": "b: c\u2028"}\n\nevent: signed_out\r\ndata\r\n\r\ndata:1\ndata: 2\n\nid: 9\ndata: cut';

it("gives the same messages wherever the stream is split, and none that is cut off", () => {
  for (let at = 0; at <= STREAM.length; at += 1) {
    const parse = messageParser();
    expect([...parse(STREAM.slice(0, at)), ...parse(STREAM.slice(at))]).toEqual([
      { event: null, id: "7", data: '{"a": "b: c\u2028"}' },
      { event: "signed_out", id: null, data: "" },
      { event: null, id: null, data: "1\n2" },
    ]);
  }
});
