// The emoji that the composer offers, with the words by which each is found in both languages.

import type { Language } from "../ipc/bindings";
import { folded } from "./folded";

export type Emoji = { sign: string; words: string };

const TABLE = `
😀 smile happy 笑顔 えがお|😂 laugh tears 大笑い わらい|😊 glad blush にこにこ うれしい|🙂 slight smile ほほえみ
😉 wink ウインク|😍 love eyes だいすき|😘 kiss キス|😎 cool sunglasses サングラス
🤔 think hmm 考える かんがえる|😅 sweat nervous 冷や汗 あせ|😭 cry loudly 大泣き なく|😢 sad tear 悲しい かなしい
😡 angry 怒り おこる|😱 scream shock 悲鳴 びっくり|😴 sleep tired 眠い ねむい|🤯 mind blown 衝撃
🥳 party celebrate お祝い|🤗 hug ハグ|🙄 roll eyes あきれる|😬 grimace 気まずい
🤒 ill sick 病気 びょうき|🤝 handshake deal 握手 あくしゅ|👍 thumbs up yes いいね|👎 thumbs down no だめ
👏 clap applause 拍手 はくしゅ|🙏 thanks please ありがとう おねがい|🙇 bow sorry おじぎ ごめん|👋 wave hello bye 手を振る やあ
✌️ peace victory ピース|💪 strong muscle 力 がんばる|👀 eyes look 見る みる|🙌 hooray raise hands ばんざい
❤️ heart love red ハート 愛|💙 blue heart 青 ハート|💔 broken heart 失恋|✨ sparkles きらきら
🎉 tada party congratulations クラッカー おめでとう|🎂 cake birthday 誕生日 ケーキ|🎁 gift present 贈り物 プレゼント|🔥 fire hot 火 ほのお
⭐ star 星 ほし|💡 idea light bulb ひらめき 電球|✅ check done 完了 チェック|❌ cross no wrong ばつ
⚠️ warning caution 警告 注意|❓ question 質問 はてな|❗ exclamation 注意 びっくり|💯 hundred perfect 百点 まんてん
☀️ sun sunny 晴れ はれ|🌧️ rain rainy 雨 あめ|❄️ snow cold 雪 ゆき|⚡ lightning power 雷 電気
🌸 cherry blossom spring 桜 さくら|🍁 autumn leaf 紅葉 もみじ|🌙 moon night 月 つき|🌈 rainbow 虹 にじ
🐱 cat 猫 ねこ|🐶 dog 犬 いぬ|🐦 bird 鳥 とり|🐟 fish 魚 さかな
☕ coffee break コーヒー|🍵 tea green お茶 おちゃ|🍺 beer drink ビール|🍶 sake 日本酒
🍙 rice ball onigiri おにぎり|🍜 noodles ramen ラーメン|🍣 sushi 寿司 すし|🍕 pizza ピザ
🍰 sweet shortcake ケーキ|🍎 apple りんご|🚃 train 電車 でんしゃ|🚗 car 車 くるま
🚲 bicycle bike 自転車 じてんしゃ|✈️ plane travel 飛行機 ひこうき|🏠 house home 家 いえ|🏢 office building 会社 かいしゃ
💻 laptop computer パソコン|📱 phone mobile 電話 スマホ|🔧 tool wrench repair 工具 しゅうり|🔑 key 鍵 かぎ
📷 camera photo カメラ 写真|📦 package box 箱 にもつ|📅 calendar date 予定 カレンダー|⏰ alarm clock time 時計 じかん
📝 note write メモ|📖 book read 本 ほん|🎵 music note 音楽 おんがく|⚽ football soccer サッカー
`;

export const EMOJI: readonly Emoji[] = TABLE.trim()
  .split(/[\n|]/)
  .map((entry) => {
    const [sign = "", ...words] = entry.trim().split(" ");
    return { sign, words: words.join(" ") };
  });

/** What it is called in the language of the window: the first of its words in that. */
export function nameOfEmoji({ words }: Emoji, language: Language): string {
  const all = words.split(" ");
  const isLatin = (word: string) => /^[a-z]/.test(word);
  return all.find((word) => isLatin(word) === (language === "en")) ?? words;
}

/** Those of which a word begins so; those with the whole word first. */
export function emojiFor(text: string): readonly Emoji[] {
  const wanted = folded(text).trim();
  if (wanted === "") return EMOJI;
  const wordsOf = ({ words }: Emoji): string[] => words.split(" ").map(folded);
  const rank = (emoji: Emoji): number => (wordsOf(emoji).includes(wanted) ? 0 : 1);
  return EMOJI.filter((emoji) => wordsOf(emoji).some((word) => word.startsWith(wanted))).sort(
    (a, b) => rank(a) - rank(b),
  );
}
