// The errors that the page finds itself, and for which Rust therefore has no words.
import { CommandFailed, errorOf } from "..";
import type { AppError, Words } from "../bindings";

function failure(code: string, kind: string, words: Words): CommandFailed {
  const problem = { kind, words };
  const message = words.en;
  return new CommandFailed({ code, message, problem, note: null, details: [], remedy: null });
}

export const unreachable = () =>
  failure("closed", "node_unreachable", {
    en: "your computer cannot be reached",
    ja: "パソコンにつながりません",
  });

/** Whether the node gave no answer. It may have carried the request out all the same. */
export const isUnreachable = (thrown: unknown): boolean => errorOf(thrown).code === "closed";

export const signedOut = () =>
  failure("refused", "signed_out", {
    en: "this browser is signed out",
    ja: "このブラウザーはサインアウトされています",
  });

export const notInBrowser = () =>
  failure("refused", "not_in_browser", {
    en: "this can be done only on the computer that runs kukuri",
    ja: "この操作は、kukuri を動かしているパソコンでのみ行えます",
  });

/** Whether the node does not know the method. Released nodes tell that only by their message. */
export const lacksMethod = ({ code, message }: AppError): boolean =>
  code === "request" && message.startsWith("there is no method ");

export const nodeTooOld = () =>
  failure("request", "node_too_old", {
    en: "this needs a newer version: update kukuri on the computer",
    ja: "この操作には新しいバージョンが必要です。パソコンの kukuri を更新してください",
  });

export const tooLarge = () =>
  failure("refused", "too_large_for_proxy", {
    en: "it is too large for the proxy in front of your computer",
    ja: "パソコンの手前にあるプロキシの上限を超えています",
  });

export const secretInFile = () =>
  failure("refused", "secret_in_file", {
    en: "the file holds an owner key or a pairing code, which must stay secret",
    ja: "このファイルには、秘密にすべき所有者の鍵か、ペアリングコードが含まれています",
  });

export const fileGone = () =>
  failure("not_found", "file_gone", {
    en: "a file can no longer be read; add it again",
    ja: "読み込めなくなったファイルがあります。もう一度追加してください",
  });

export const tooLargeToPaste = () =>
  failure("refused", "too_large_to_paste", {
    en: "it is too large to paste; attach it with the paper clip",
    ja: "大きすぎて貼り付けられません。クリップのボタンから添付してください",
  });

export const cancelled = () =>
  failure("interrupted", "cancelled", { en: "it was cancelled", ja: "中止しました" });
