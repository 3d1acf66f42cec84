// Errors as Rust would send them. The words are the mock's own: tests need a few in Japanese.
import type { AppError, Words } from "../bindings";

const JAPANESE: Readonly<Record<string, string>> = {
  busy: "ノードへの接続が多すぎます",
  disk_full: "ディスクに空きがありません",
  read_only: "書き込めません",
  vault_locked: "キーリングがロックされています",
  wrong_passphrase: "パスフレーズが違います",
};

/** An error whose problem is named like its code. */
export function mockError(code: string, message: string, remedy: Words | null = null): AppError {
  return {
    code,
    message,
    problem: { kind: code, words: { en: message, ja: JAPANESE[code] ?? "実行できませんでした" } },
    note: null,
    details: [],
    remedy: remedy === null ? null : { kind: "mock", words: remedy },
  };
}

export const DISK_FULL = mockError("disk_full", "the disk is full", {
  en: "make room on this disk; nothing was half written",
  ja: "ディスクに空きを作ってください。書きかけのものは残っていません",
});
