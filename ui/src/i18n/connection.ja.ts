// What Connection says of devices and of what waits, in Japanese.
import { grouped } from "../domain/time";
import type { connectionEn } from "./connection.en";

export const connectionJa: typeof connectionEn = {
  devices: "デバイス",
  connected: "接続済み",
  throughOthers: "接続済み（ほかのメンバー経由）",
  lastInStep: (day, time) => `最後に同期を確認: ${day} ${time}`,
  fetching: (n) => `${grouped(n)} 件の更新を受信しています。`,
  lastMessageUnsent: "最後のメッセージはまだ送信されていません。",
  lastMessage: {
    waiting: "最後のメッセージは、このデバイスで送信を待っています。",
    mailbox: "最後のメッセージは、メールボックスに預けてあります。",
    somebody: "最後のメッセージは、一部の人に届いています。",
    everybody: "最後のメッセージは、全員に届いています。",
  },
  noNetwork: "ネットワークがありません",
  noNetworkText: "書いた内容は、つながったときに送信します。",
};
