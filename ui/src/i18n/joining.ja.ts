// What the window says about joining a private topic by an invite, in Japanese.
import type { joiningEn } from "./joining.en";

const san = (name: string) => `${name}\u00a0さん`;
const listed = (names: readonly string[]) => names.map(san).join("、");
const inviter = (name: string | null) => (name === null ? "招待した人" : san(name));

export const joiningJa: typeof joiningEn = {
  preview: {
    compare: (name) =>
      `本物の招待か確かめるには、${inviter(name)}とこの照合ワードを声で読み合わせてください。参加したあとでもできます。`,
    isCut:
      "この招待は末尾が欠けているか、書き換えられています。全文をもう一度送ってもらってください。このままでは、招待した人と同時に kukuri を起動している間しか使えません。",
    mustMeet: (name) =>
      `メールボックスを使わない場合、参加するには${inviter(name)}と同時に kukuri を起動している必要があります。`,
  },
  wait: {
    inMailbox: (name) =>
      `kukuri を閉じてもかまいません。${inviter(name)}が次に kukuri を起動すると、参加できます。`,
    sending:
      "参加のリクエストがメールボックスに入っているか、まだ確認できていません。kukuri を起動したままにしてください。",
    forMaker: (name) =>
      `kukuri を起動したままにしてください。${inviter(name)}もオンラインになると、参加できます。`,
    noLongerValid: (name) =>
      `この招待はもう使えません。${inviter(name)}に新しい招待を頼んでください。`,
    expired: (name) =>
      `招待の期限が切れましたが、まだ参加できていません。${inviter(name)}に kukuri を起動してもらうか、新しい招待を頼んでください。`,
    noServer: "いまはメールボックスのサーバーを使えません。自動で再試行します。",
    canWrite: "メッセージは今から書けます。参加できたときに送信されます。",
    discards: "参加を待つのをやめ、待っている間に書いたメッセージを削除します。",
    useMailbox: "やはりメールボックスを使う",
  },
  invite: {
    isKept:
      "同時にオンラインになる必要はありません。相手が招待を受けたあと、このデバイスで kukuri を起動すると参加できます。ほかのデバイスでは受け付けられません。",
    notInMailbox: "メールボックスの準備ができるまで、kukuri を起動したままにしてください。",
    isLate: "期限は切れましたが、期限内に招待を受けた人はまだ参加できます。",
    trialFailed: "メールボックスをオンにできませんでした",
    mustMeet: "メールボックスがないと、同時にオンラインのときしか参加してもらえません。",
  },
  news: {
    admitted: (names) => `${listed(names)}が参加しました。`,
    keepRunning: "メッセージがメールボックスに入るまで、kukuri を起動したままにしてください。",
    inMailbox: "最近のメッセージはメールボックスから届くので、kukuri を閉じてもかまいません。",
    sign: (names, topic) =>
      `${listed(names)}が ${topic} に参加しました。起動したままにしてください。`,
    outdated: () =>
      "メンバーの除外、盗難、または復元があったため、未使用の招待は無効になりました。新しい招待を送ってください。",
    shutOut: (names) =>
      `${listed(names)}は、参加した直後に招待が取り消されたため、参加できていません。意図したことでなければ、新しい招待を送ってください。`,
  },
  words: {
    compare: "照合ワードを確かめる",
    how: "電話などで読み合わせて、同じ照合ワードが見えているか確かめてください。",
    with: (names) => `${listed(names)}との照合ワード`,
    asGuest:
      "照合ワードが違うときは、偽の招待かもしれません。退出して、新しい招待を頼んでください。",
    asInviter:
      "照合ワードが違うときや、相手に表示されないときは、別の人が参加したおそれがあります。その人を外してください。",
  },
  login: {
    why: "kukuri を起動している時間が長いほど、メッセージが早く届きます。",
    no: "今は設定しない",
    failed: "ログイン時に起動するよう設定できませんでした",
  },
};
