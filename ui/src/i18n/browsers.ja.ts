// What the window says about browsers, and what a browser says about its node, in Japanese.
import type { browsersEn } from "./browsers.en";

export const browsersJa: typeof browsersEn = {
  title: "スマートフォンで kukuri を使う",
  steps: [
    "このパソコンと同じ Wi-Fi につなぎます。",
    "カメラでコードを読み取ります。",
    "3 語を見比べて、ここで許可します。",
  ],
  warning: "許可したブラウザーは、あなたとして読み書きできます。コードは人に見せないでください。",
  showCode: "コードを表示",
  showNewCode: "新しいコードを表示",
  closedSoFar: "コードを表示するまで、ブラウザーからは接続できません。",
  codeEnded: "コードは無効になりました。",
  noCode: "コードを作成できませんでした",
  worksFor: (minutes) => `1 回限り・あと ${String(minutes)} 分有効`,
  copyLink: "リンクをコピー",
  qr: "サインイン用リンクの QR コード",
  withoutCamera: "カメラがない場合は、このアドレスを開いてコードを入力します",
  selfSigned:
    "ブラウザーに証明書の警告が出ます。フィンガープリントが次と同じなら、先へ進んでください。",
  onlyHere:
    "このアドレスには、このパソコンからしか接続できません。ネットワークと web.listen を確認してください。",
  whileAwake: "このパソコンが動いている間だけ使えます。アカウントはこのパソコンに残ります。",
  question: "スマートフォンにも同じ 3 語が出ていますか？",
  asks: (agent) => `${agent} と名乗るブラウザーが、サインインを求めています。`,
  otherWords: "違う語や心当たりのない要求は拒否します。コードは無効になります。",
  allow: "このブラウザーを許可",
  refuse: "拒否",
  signedInAs: (name) => `${name} がサインインしました。`,
  list: "サインイン中のブラウザー",
  lastUsed: (day) => `最終使用 ${day}`,
  name: "ブラウザーの名前",
  rename: "名前を変更",
  renameOf: (name) => `${name} の名前を変更`,
  signOut: "サインアウト",
  signOutOf: (name) => `${name} をサインアウト`,
  remove: "一覧から外す",
  removeOf: (name) => `${name} を一覧から外す`,
  isSignedOut: (n) =>
    n === 0 ? "サインアウト済み" : `サインアウト済み（有効な招待が ${String(n)} 件あります）`,
  newcomer: (name, key, topic) => `${name}（${key}）がそこで作成した招待で ${topic} に参加しました`,
  openInLeft: (name, topic) =>
    `${name} で ${topic} への招待が作られましたが、あなたはもうそのトピックにいません。このデバイスでは取り消せず、誰が使ったかもわかりません。管理者に伝えてください。`,
  mailbox: {
    changed: (name, topic) =>
      `${name} で ${topic} のメールボックスが変更されました。同じサーバーを使うダイレクトメッセージにも反映されています。`,
    switchedOff: "オフにしました。",
    dropped: (hosts) => `${hosts} を外しました。`,
    added: (hosts) => `${hosts} を追加しました。`,
    declined: (hosts) => `${hosts} を使わない設定にしました。`,
    proposed: (hosts) => `${hosts} をメンバーに提案しました。`,
    withdrew: "メンバーへの提案を取り下げました。",
    tellMembers: "この提案を受け入れたメンバーは、自分で外すまでそのサーバーを使い続けます。",
    undo: "元に戻す",
    undoOf: (topic) => `${topic} のメールボックスの変更を元に戻す`,
    undone: (topic) => `ブラウザーによる ${topic} のメールボックスの変更を元に戻しました。`,
  },
  closeInvites: (n) => `そこで作成した有効な招待 ${String(n)} 件も取り消す`,
  signOutAll: "すべてサインアウトして無効にする",
  signOutAllAsk: "もう一度使うには、ブラウザーごとに新しいコードが必要です。",
  done: "完了",
  signIn: {
    title: "自分の kukuri にサインイン",
    signedOut: "サインアウトされました",
    otherNode: "このアドレスでは別の kukuri が動いています",
    waitsForOwn:
      "未送信のメッセージと下書きは、自分の kukuri が戻るまで残ります。ここでサインインすると削除されます。",
    scanAgain: "新しいコードを読み取るか、ここに入力してください。",
    how: "パソコンで「スマートフォンで kukuri を使う」を選び、コードを読み取るか、ここに入力してください。",
    onServer: "サーバーでは、次のコマンドでコードを表示します。",
    code: "コード",
    do: "サインイン",
    checking: "コードを確認中…",
    look: "パソコンの画面を確認してください",
    compare: "同じ 3 語が出ていたら、そちらでこのブラウザーを許可してください。",
    waits: "パソコンでの許可を待っています",
    onlyShows: "アカウントはパソコンに残ります。このブラウザーは表示するだけです。",
    wrong:
      "コードが違うか、使用済みか、期限切れです。入力を確かめるか、新しいコードを表示してください。",
    refused: "このブラウザーは許可されませんでした。新しいコードでやり直してください。",
    tooMany: "試行回数が多すぎます。1 分ほど待ってから、新しいコードを表示してください。",
    unreachable: "パソコンにつながりません。kukuri が動いているか確認してください。",
  },
  first: {
    title: "kukuri へようこそ",
    haveAccount: "アカウントをお持ちですか？",
    comeBack:
      "パソコンの kukuri を Ctrl-C で止めてください。次のコマンドで、バックアップから復元するか、ほかのデバイスとペアリングできます。",
  },
  away: {
    title: "パソコンにつながりません",
    why: "スリープ中か、別のネットワークにいる可能性があります。自動で再接続します。",
    tryNow: "今すぐ試す",
    asOf: (time) => `${time} 時点`,
    onlyHere: "未送信です。パソコンにつながると送信します。",
    sending: "送信中…",
    waiting: "送信待ちのメッセージ",
    drafts: "保存されている下書き",
  },
  newVersion: "kukuri の新しいバージョンがあります。",
  reload: "再読み込み",
  settings: {
    title: "このブラウザー",
    shows: (node) =>
      `パソコン${node === null ? "" : `（${node}）`}にある内容を表示します。アカウントはパソコンに保存されています。`,
    staysThere:
      "バックアップ、デバイス、ネットワークの設定は、パソコンで行います。このブラウザーの名前もそちらで変更できます。",
    tasks: {
      export: {
        title: "トピックをエクスポートする",
        inApp: "デスクトップアプリで、トピックの ⋯ メニューから「エクスポート」を選びます。",
      },
      phone: {
        title: "スマートフォンを追加する",
        inApp: "デスクトップアプリで、左下の「スマートフォンで kukuri を使う」を押します。",
      },
      computer: {
        title: "パソコンを追加する",
        inApp:
          "デスクトップアプリの設定で「デバイスとバックアップ」を開き、「デバイスを追加」を押します。",
      },
    },
    inTerminal: "パソコンのターミナルで、次のコマンドを実行する方法もあります：",
    signOutHelp:
      "このブラウザーに保存したメッセージ、下書き、設定を削除します。もう一度使うには新しいコードが必要です。",
    signOutWaiting: "送信待ちのメッセージは失われます。",
    textSizeHelp: "このブラウザーにだけ適用されます。",
  },
  push: {
    background: {
      label: "ページがバックグラウンドにある間に通知する",
      help: "ページは開いたままにしてください。外部の通知サービスは使いません。",
    },
    label: "ページを閉じている間も通知する",
    help: "通知はブラウザー提供元のサービスを経由します。届いた時刻は提供元に伝わりますが、内容は読めません。",
    failed: "通知の設定を変更できませんでした",
    hindrance: {
      certificate:
        "通知には、ブラウザーが信頼する証明書が必要です。このアドレスの証明書は自己署名です。Caddy か tailscale serve を通して接続してください。",
      install:
        "iPhone と iPad では、先に「共有」から「ホーム画面に追加」を選び、そこから kukuri を開いてください。",
      denied: "ブラウザーが kukuri の通知をブロックしています。サイトの設定で許可してください。",
      unsupported: "このブラウザーでは通知を使えません。プライベートウィンドウでも使えません。",
    },
  },
};
