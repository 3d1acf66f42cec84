// What the window says about pictures and files, in Japanese.
import { grouped as g } from "../domain/time";
import type { filesEn } from "./files.en";

export const filesJa: typeof filesEn = {
  title: "写真とファイル",
  of: (act, name) => `${act}：${name}`,
  more: "ファイルの操作",

  attach: "写真やファイルを添付",
  attachMore: "さらに添付",
  attached: "添付したファイル",
  dropHere: "ドロップして添付",
  reading: "読み込み中…",
  remove: "取り除く",
  described: (name) => `${name}（説明あり）`,
  describePicture: "写真の説明",
  describeFile: "ファイルの説明",
  describeHelp: "検索と読み上げに使われます",
  unchanged: "元のまま送る",
  sent: {
    picture: "縮小し、位置とカメラの情報を除いて送ります。",
    withoutMetadata: "位置とカメラの情報を除いて送ります。",
    withoutLocation: "位置の情報を除いて送ります。カメラと日時の情報は残ります。",
    unchanged: (size) => `そのまま送ります（${size}）。`,
    withLocation: (size) => `撮影場所を含めて、そのまま送ります（${size}）。`,
  },
  hasLocation: "この写真には撮影場所が記録されています。",
  videoHasLocation: "この動画には撮影場所が記録されています。",
  fileHasLocation: "このファイルには位置情報が記録されています。",
  withLocation: "位置情報を付けて送る",
  withoutLocation: "位置情報を削除",
  notAttached: "添付できませんでした",
  refused: (name) => `${name} を添付できませんでした`,

  counted: {
    picture: (n) => (n === 1 ? "写真" : `写真 ${g(n)} 枚`),
    video: (n) => (n === 1 ? "動画" : `動画 ${g(n)} 本`),
    audio: (n) => (n === 1 ? "音声メッセージ" : `ファイル ${g(n)} 件`),
    other: (n) => `ファイル ${g(n)} 件`,
  },
  showPicture: "写真を表示",
  smallCopy: "縮小版",
  showAlways: "この人の写真は常に表示",
  morePictures: (n) => `ほか ${g(n)} 枚`,
  progress: (have, size) => `${size} 中 ${have}${size.replace(/^[\d.]+/, "")}`,
  from: (n) => `${g(n)} 人から受信中`,
  waitsFor: (name) => `${name} さんの接続待ち`,
  why: {
    nobody: "持っている人がいまオンラインにいません。",
    relayed: "いまの接続では大きすぎます。直接つながると届きます。",
    no_room: "このデバイスに空きがありません。",
    not_stored: "このデバイスに保存できませんでした。",
    evicted: "このデバイスにはもうありません。",
    left: "トピックを退出したため、表示できません。",
    forgotten: "ブロックしたファイルです。",
  },
  external: "ほかのサーバーにあるファイル",
  kinds: {
    picture: "写真",
    video: "動画",
    audio: "音声",
    pdf: "PDF",
    text: "テキスト",
    other: "ファイル",
  },
  heldBy: (n) => (n === 0 ? "このデバイスのみ" : `ほか ${g(n)} 台にあります`),
  unconfirmed: (claim, since) => `${claim}（${since} 以降は未確認）`,
  fetch: "ダウンロード",
  stop: "中止",
  open: "開く",
  saveAs: "名前を付けて保存",
  keep: "このデバイスに残す",
  unkeep: "残すのをやめる",
  kept: "保持中",
  saved: (name) => `${name} を保存しました。`,
  notFetched: "ダウンロードできませんでした",
  notStopped: "中止できませんでした",
  notOpened: "開けませんでした",
  entryReplaced: (name) =>
    `このキーにはファイル ${name} が入っています。入力した文字で置き換えます。`,

  forget: "このファイルをブロック",
  forgetDo: "削除してブロック",
  forgetMeans:
    "このデバイスから削除します。今後は誰が送信しても、受け取りも表示も転送もしません。ほかの人のデバイスには残ります。設定から、また受け取れるようにできます。",
  onlyCopy: "ほかのデバイスにあるか確認できていません。二度と手に入らないおそれがあります。",
  maybeOnlyCopy: (since) =>
    `ほかのデバイスにあるかどうかを、${since} 以降は確認できていません。二度と手に入らないおそれがあります。`,
  forgetTheirs: "この人のファイルを削除してブロック",
  forgotOf: (n, name) =>
    n === 0
      ? `${name} さんのファイルはありません。`
      : `${name} さんのファイル ${g(n)} 件を削除してブロックしました。`,
  notForgotten: "ブロックできませんでした",

  viewer: "拡大表示",
  position: (n, all, hasMore) => `${g(all)} 枚${hasMore ? "以上の" : "中 "}${g(n)} 枚目`,
  previous: "前の写真",
  next: "次の写真",
  zoomIn: "拡大",
  zoomOut: "画面に合わせる",
  tabs: { pictures: "写真", files: "ファイル" },
  none: "まだありません。",
  older: "さらに表示",

  photo: {
    title: "あなたの写真",
    help: "非公開トピックとダイレクトメッセージの相手に表示されます。ほかの人には模様が表示されます。",
    choose: "写真を選ぶ",
    change: "写真を変更",
    topicTitle: "トピックの写真",
    square: "表示する範囲",
    squareHelp:
      "写真をドラッグするか、矢印キーで枠を動かします。プラスとマイナスのキーで拡大・縮小します。",
    zoom: "倍率",
    zoomIn: "拡大",
    zoomOut: "縮小",
    seenBy: "非公開トピックとダイレクトメッセージの相手に表示されます。",
    topicSeenBy: "このトピックのメンバーに表示されます。",
    use: "この写真にする",
    remove: "写真を削除",
    notChanged: "写真を変更できませんでした",
  },

  only: {
    here: (n, size) =>
      `${g(n)} 件のファイル（${size}）は、ほかのデバイスにあるか確認できていません。バックアップになければ、二度と手に入りません。`,
    there: (n, size) =>
      `自分のファイル ${g(n)} 件（${size}）は、そのデバイスにしかないかもしれません。デバイスが手元にあれば、先にそこでバックアップを作ってください。`,
    unknown: "ほかにコピーのないファイルがあるかどうかを確認できません。",
  },

  backup: {
    help: "バックアップには、このデバイスにある非公開トピックのファイル、自分のファイル、残すと決めたファイルが入ります。",
    all: "公開トピックにある全員のファイルも入れる",
    others: (n, size) => `バックアップに入っているほかのファイル：${g(n)} 件（${size}）`,
    included: (n, size) => `自分のファイルと保持中のファイル：${g(n)} 件（${size}）`,
    left_out: (n, size) => `バックアップに入っていないほかのファイル：${g(n)} 件（${size}）`,
    missing: (n, size) =>
      `未取得、紛失、破損のいずれかで入っていない、自分のファイルと保持中のファイル：${g(n)} 件（${size}）`,
  },

  settings: {
    room: "このデバイスでの使用量",
    used: (n, size, ceiling) =>
      `${ceiling === null ? "" : `${ceiling} 中 `}${size}（ファイル ${g(n)} 件）`,
    parts: {
      own: (size) => `自分のファイル ${size}`,
      kept: (size) => `保持中 ${size}`,
      private: (size) => `非公開トピックのほかの人 ${size}`,
      public: (size) => `公開トピックのほかの人 ${size}`,
      preview: (size) => `プレビュー ${size}`,
    },
    pausedSign: "ディスクの空きが少なくなったため、自動ダウンロードを止めています",
    paused:
      "これ以上ファイルが増えるとディスクの空きを上回るため、選んだファイルだけをダウンロードします。ディスクに空きを作るか、要らない大きなファイルをブロックすると、自動で再開します。",
    nearlyFullSign: (size, ceiling) =>
      `ファイルが上限に近づいています（${ceiling} 中 ${size}）。対処法を見る`,
    nearlyFull:
      "ファイルが上限に近づいています。上限に達すると、非公開トピックのものも含め、ほかの人のファイルがこのデバイスから消えます。下で上限を上げるか「自動」にするか、要らない大きなファイルをブロックしてください。",
    lastCopies: (size) =>
      `${size} はもうトピックにいない人のファイルで、ほかに残っていないかもしれません。上限の半分を超える分は消えます。上限を上げるか、自動バックアップをオンにしてください。`,
    nearlyFullOnNode:
      "ファイルが上限に近づいています。上限に達すると、非公開トピックのものも含め、ほかの人のファイルがパソコンから消えます。パソコンで storage.files_bytes_max を上げるか、その設定を削除してください。要らない大きなファイルをブロックしても空きます。",
    onlyHere: (n) =>
      `自分のファイルのうち ${g(n)} 件は、ほかのデバイスにあるか確認できていません。`,
    ceiling: "上限",
    automatic: "自動",
    automaticHelp:
      "非公開トピックのファイルは必ず残ります。ファイルの合計がディスクの空きを上回りそうになると、自動ダウンロードを止めます。公開トピックのほかの人のファイルは 5 GB まで保存します。",
    noCeiling: "なし",
    noCeilingHelp: "空きを作るための削除はしません。ディスクの空きが 1 GB になるまで保存します。",
    ceilingHelp:
      "上限に達すると、プレビュー、公開トピックのほかの人のファイル、非公開トピックのほかの人のファイルの順に削除します。自分のファイルと保持中のファイルは必ず残ります。",
    fetch: "自動ダウンロード",
    modes: {
      auto: "一定の大きさまで",
      private: "非公開トピックはすべて",
      all: "すべて",
      asked: "なし",
    },
    modeHelp: {
      auto: "非公開トピックでは 100 MB まで。公開トピックでは知り合いのものだけ、メッセージを見たときに 4 MB まで。リレー経由や従量制の回線では控えめにします。",
      private:
        "このデバイスを非公開トピックの保管庫にします。ミュートした人のファイルも受け取ります。公開トピックの制限は変わりません。",
      all: "公開トピックの知らない人のファイルも受け取ります。ミュートした人のファイルは受け取りません。",
      asked: "写真もファイルも、選んだときだけダウンロードします。",
    },
    carry: "小さいファイルを預かる",
    carryHelp:
      "送信した人がオフラインになっても写真が届くようになります。自分が見ていない知り合いのファイルを、このデバイスが保存して転送することがあります。",
    shown: "写真を常に表示する人",
    shownHelp: "公開トピックでも、知り合いと同じように、写真を自動で表示します。",
    forgotten: "ブロックしたファイル",
    forgottenHelp: "このデバイスでは、受け取りも表示も転送もしません。",
    noneForgotten: "ありません。",
  },
};
