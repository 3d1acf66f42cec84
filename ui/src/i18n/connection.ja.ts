// The devices in Connection, in Japanese.
import type { connectionEn } from "./connection.en";

export const connectionJa: typeof connectionEn = {
  devices: "デバイス",
  throughOthers: "オンライン（ほかのメンバー経由）",
  away: "不在",
  lastInStep: (day, time) => `最後に同期を確認: ${day} ${time}`,
  noNetwork: "ネットワークがありません",
  noNetworkText: "書いた内容は、つながったときに送信します。",
};
