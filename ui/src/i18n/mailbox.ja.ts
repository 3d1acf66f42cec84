// What the window says about the mailbox of a private topic, in Japanese.
import { grouped } from "../domain/time";
import type { mailboxEn } from "./mailbox.en";

const needNotMeet = (name: string) =>
  `${name} さんと同時にオンラインにならなくても、やり取りを始められます。`;

const SEEN = "ただし、あなたの IP アドレスと、いつ誰とやり取りしたかは分かります。";

export const mailboxJa: typeof mailboxEn = {
  title: "メールボックス",
  on: "オン",
  off: "オフ",
  offer: {
    why: "いまは、同時にオンラインのときだけメッセージが届きます。メールボックスを使えば、それまで預けておけます。",
    open: "メールボックスを設定",
    later: "あとで",
  },
  facts: {
    waits: "メッセージをサーバーが最長 3 週間預かるので、同時にオンラインでなくても届きます。",
    encrypted: "メッセージは暗号化され、サーバーの運営者には読めません。",
    seen: SEEN,
    members:
      "使うかどうかは、各メンバーが選びます。メンバーとのダイレクトメッセージにも使われます。",
    untried: "新しい機能で、公開サーバーではまだ試されていません。",
  },
  isOn: "オンになっています。次のサーバーがメッセージを最長 3 週間預かります。",
  seenAndUntried: `サーバーの運営者はメッセージを読めません。${SEEN}この機能は、公開サーバーではまだ試されていません。`,
  tries: "次のサーバーを試し、使えるものを 3 台まで使います。",
  inherits: "このダイレクトメッセージでは、共通の非公開トピックのサーバーを使います。",
  inheritsOrTries:
    "このダイレクトメッセージでは、共通の非公開トピックのサーバーを使います。ない場合は次のサーバーを試し、3 台まで使います。",
  switchOn: "オンにする",
  switchOff: "オフにする",
  trying: "サーバーを試しています。1 分ほどかかることがあります。",
  notChanged: "メールボックスを変更できませんでした",
  unfit: "使えなかったサーバー",
  own: {
    open: "自分のサーバーを追加",
    label: "サーバーのアドレス",
    help: "Nostr リレーを指定します。使えるか試してから、ほかの人にも提案します。",
    add: "追加",
  },
  proposal: {
    asks: (name) =>
      `${name === null ? "自分のデバイス" : `${name} さん`}がメールボックスを提案しています。同時にオンラインでなくても届きます。`,
    seen: (hosts) => `${hosts.join("、")} には IP アドレスが分かりますが、メッセージは読めません。`,
    listed: "メールボックスの提案",
    accept: "使う",
    decline: "使わない",
  },

  servers: "サーバー",
  states: {
    idle: "未接続",
    reading: "接続中…",
    sending: "送信中…",
    ready: "正常",
    failing: "使えません",
    clearing: "使用をやめました。預けたメッセージを消去中…",
  },
  readAt: (when) => `最終受信 ${when}`,
  storedAt: (when) => `最終保存 ${when}`,
  failedAt: (why, when) => `${why}（${when}）`,
  errors: {
    not_allowed: "非公開のアドレスか暗号化のない接続のため、設定 mailbox.allow への追加が必要です",
    fake_address:
      "VPN が架空のアドレスを返しているようです。VPN の対象から外すか、設定 mailbox.allow に追加してください",
    switched_off: "ローカルネットワークだけを使う設定のため、接続しません",
    unreachable: "接続できません",
    closed: "接続が切れました",
    silent: "応答がありません",
    refused: "拒否されました",
    rate_limited: "送信の間隔を空けるよう求められました",
    not_kept: "メッセージが保管されません",
    keeps_overwritten: "削除したメッセージが残ります",
    flooding: "不要なデータを大量に送ってきます",
    clock_differs: "このデバイスと時計がずれています。日付と時刻を確認してください",
  },
  inherited: "共通のトピックのサーバー",
  showAddress: "アドレスを表示",
  hideAddress: "アドレスを隠す",
  remove: "外す",
  missing: (names) =>
    `${names.map((name) => `${name} さん`).join("、")}の返事か、次の接続を待っています。提案は、同時にオンラインになったときに届きます。`,
  unaware: (names) =>
    `${names.map((name) => `${name} さん`).join("、")}のメッセージは、このデバイスでは開けません。このデバイスがまだ知られていないか、トピックから外されています。`,
  waiting: (n) => `${grouped(n)} 件の更新が送信待ちです。kukuri は起動したままにしてください。`,
  gap: (from, to) =>
    `${from}から${to}までのメッセージが欠けているかもしれません。メンバーと同時にオンラインになると届きます。`,
  leftOut: (n) =>
    `全員の受信を確認できていないメッセージ ${grouped(n)} 件は、大きすぎるか、古くなったか、入りきらないため、メールボックスにありません。同時にオンラインになると届きます。`,
  dismiss: "表示しない",
  runsTwice:
    "このアカウントのコピーが別のパソコンでも動いていて、メールボックスのメッセージを互いに上書きしています。どちらかを終了してください。両方で使うには、別のデバイスとしてペアリングします。",
  failing: (hosts, others) =>
    `${hosts.join("、")} は 1 週間使えていません。代わりに ${others.join("、")} を試せます。`,
  replace: "入れ替える",
  unconfirmed: (n) =>
    `次の ${grouped(n)} 件は、全員の受信を確認できていません。退出後は、ほかのメンバーかメールボックスからしか届きません。`,
  wrongClock:
    "このパソコンの時計がメールボックスの時計とずれているため、メッセージが届かないことがあります。日付と時刻を確認してください。",
  paused: "いまは、メッセージをメールボックスに預けません。",
  pauses: {
    lost_device:
      "なくしたデバイスに読まれるおそれがある間は、メッセージをメールボックスに預けません。同時にオンラインになると届きます。",
    restored:
      "このデバイスは、トピックに参加したばかりか、バックアップから復元されたものです。メンバーと一度つながるまで、メッセージをメールボックスに預けません。",
    too_many_devices:
      "このトピックのデバイスが 32 台を超えているため、メッセージをメールボックスに預けません。",
    flooded_log:
      "メンバーが一度に大量のデバイスを外したため、メッセージをメールボックスに預けません。",
  },

  delivery: {
    mark: "メールボックスに預けました",
    remark: "メールボックスに預けました",
    remarkWithFiles:
      "メールボックスに預けました。ファイルが届くまで、kukuri は起動したままにしてください",
    files: "ファイルが届くまで、kukuri は起動したままにしてください。",
    waits: "このデバイスの電源を切っても、メールボックスから届きます。",
    waitsWithoutFiles:
      "メールボックスにファイルは入りません。ファイルが届くまで、kukuri は起動したままにしてください。",
  },
  needNotMeet,
  writeNow: (name) => `メッセージは今から書けます。${needNotMeet(name)}`,
  theft: {
    risk: "ここにはメールボックスがあります。この手順が終わるまで、盗んだ人は誰ともつながらずに中身を読めます。",
    paused: "その間、このデバイスはメッセージを預けません。",
    skipped:
      "なくしたデバイスが最後に預けたメッセージは、届かないことがあります。大事な内容は書き直してください。",
  },
};
