// A public topic that has reached a limit.
import type { limitsEn } from "./limits.en";

export const limitsJa: typeof limitsEn = {
  flooded: "一度に大量に届いたため、最長 20 分ほど新しいメッセージを受信できません",
  floodedOutside: "一度に大量に届いたため、最長 20 分ほど承認待ちの人のメッセージを受信できません",
  full: "トピックがいっぱいです。メッセージは届きますが、新しい名前と値は届きません",
  fullOutside:
    "トピックがいっぱいです。メッセージは届きますが、承認待ちの人の名前と新しい値は届きません",
  advice:
    "空きを増やすには、kukuri の設定で storage.topic_bytes_max を大きくしてください。非公開トピックなら、知らない人に埋められることはありません。",
};
