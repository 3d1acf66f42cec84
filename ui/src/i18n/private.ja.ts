// The same in Japanese.
import { grouped, type Moment } from "../domain/time";
import type { PrivateText } from "./private.en";

const g = grouped;

/** "さん" is never parted from its name. */
const san = (name: string) => `${name}\u00a0さん`;
const anyOf = (names: readonly string[]) => names.map(san).join("か ");

const allHaveKey = (all: number) =>
  all === 1 ? "このデバイスに反映されました。" : `${g(all)} 台すべてに反映されました。`;

/** "火曜日 18:20", "今日 18:20" */
const when = ({ day, clock, isToday }: Moment) => (isToday ? `今日 ${clock}` : `${day} ${clock}`);
const since = ({ day, clock, isToday }: Moment) => (isToday ? clock : day);
/** "日曜日から", "9:12 から" */
const from = (at: Moment) => (at.isToday ? `${at.clock} から` : `${at.day}から`);

export const privateJa: PrivateText = {
  topics: "非公開トピック",
  title: "非公開トピック",
  named: (name) => `${name}（非公開）`,
  invites: "招待",
  waitsFor: (name) => (name === null ? "メンバー待ち" : `${san(name)}待ち`),
  ended: "終了",
  leftTopics: "退出したトピック",

  add: {
    invite: "招待を使う",
    privateHelp: "招待した人だけの場所です。",
    make: "トピックを作る",
    making: "トピックを作っています",
    isPrivate: (name) =>
      `${name} は参加中の非公開トピックです。同じ名前の公開トピックは別の場所で、誰でも読めます。`,
    maybePrivate: (name) =>
      `${name} は非公開トピックやダイレクトメッセージの名前かもしれません。同じ名前の公開トピックは別の場所で、誰でも読めます。`,
    openPrivate: "非公開トピックを開く",
    joinPublic: "公開トピックに参加",
    notAtStart:
      "非公開トピックやダイレクトメッセージと紛らわしい名前があります。チェックを外してください。あとで「新しいメッセージ・トピック」から、公開トピックとして参加できます。",
    inviteWaits: "これは非公開トピックへの招待です。kukuri を開くと、すぐに内容を表示します。",
    inviteLabel: "招待",
    inviteHelp: "受け取った招待を貼り付けるか、ファイルを選んでください。",
    chooseFile: "ファイルを選ぶ",
    check: "招待を確認",
    textError: "招待が欠けているか、間違っています。最初から最後までコピーし直してください。",
    fileError: "このファイルに招待は入っていません。",
    linkError: "リンクの招待が欠けているか、間違っています。もう一度送ってもらってください。",
    notOpened: "招待を開けませんでした。",
  },

  device: "デバイス",
  deviceNumber: (n) => `${String(n)} 台目のデバイス`,
  thisDevice: "このデバイス",

  roles: { owner: "所有者", admin: "管理者", member: "メンバー" },
  departed: "退出済み",
  departedMeans: "管理者が外すまでは、戻れる可能性があります。",
  lockedOut: "締め出し中",
  lockedOutMeans:
    "この人のデバイスが互いを外しました。管理者がいったん外してから、招待し直す必要があります。",
  lastHere: (device, at) => (at === null ? device : `${device}・最終接続 ${since(at)}`),
  getsKey: "オンラインに戻ると反映されます。",
  changes: "メンバーの履歴",
  inviteSomebody: "招待する",
  actionsFor: (name) => `${san(name)}にできること`,
  makeAdmin: (name) => `${san(name)}を管理者にする`,
  remove: (name) => `${san(name)}を外す`,
  newKey: "暗号化を更新",

  byInviteOnly: "新しく参加するには管理者の招待が必要です。",
  sharedSecret: {
    label: (digits) =>
      `シークレットを持っていれば誰でも所有者として参加できます。トピック ID の先頭は ${digits} です。`,
    compare: (digits) =>
      `ほかのマシンでも、このトピックが ${digits} と表示されるか確かめてください。違っていれば、名前かシークレットが間違っています。退出して参加し直してください。`,
    change:
      "共有シークレットを盗まれたおそれがあるため、変更が必要です。移り終えていないマシンには盗んだ人の手が届きますが、ほかのマシンのことは kukuri には確かめられません。すべてのマシンで退出し、新しいシークレットで参加し直してください。",
    canReturn: (name) =>
      `${san(name)}は共有シークレットを使っていつでも戻れます。締め出すには、ほかのマシンで退出し、新しいシークレットで参加し直してください。`,
  },
  late: "外されたあとに届いたメッセージ",
  former: "元メンバー",
  came: (name, at) => `${when(at)}、${san(name)}が参加しました。`,
  manyCame: (n) => `${g(n)} 人が参加しました`,
  removedBy: (name, by, at) => `${when(at)}、${san(by)}が ${san(name)}を外しました。`,
  left: (name, at) => `${when(at)}、${san(name)}が退出しました。`,
  haveKey: (have, all) =>
    have === all ? allHaveKey(all) : `${g(all)} 台中 ${g(have)} 台に反映されました。`,
  whatChanged: "メンバーの履歴",
  somebody: "誰か",
  onlyYouText: "まずは誰かを招待しましょう。",
  receiving: (name) =>
    name === null
      ? "メンバーの一覧を受け取っています。"
      : `${san(name)}からメンバーの一覧を受け取っています。`,
  offline: (time) =>
    `${time} からオフラインです。読み書きはできます。メンバーの変更はあとで届きます。`,

  composer: (n) =>
    n === 1
      ? "非公開：あなたと、あとから参加する人が読めます"
      : `非公開：メンバー ${g(n)} 人と、あとから参加する人が読めます`,
  composerUnknown: "非公開：メンバーと、あとから参加する人が読めます",
  awaySince: (at) =>
    at === null ? "オフライン・あとで届きます" : `${from(at)}オフライン・あとで届きます`,
  secret: {
    is: {
      ticket: "これは招待です。読んだ人は誰でも使えます。",
      pairing:
        "これはペアリングコードです。読んだ人はあなたのアカウントを使えます。新しいデバイスの初回起動時に「別のデバイスで kukuri を使っている」で、または設定の「このデバイスを追加し直す」で入力してください。",
      owner_key:
        "これは所有者の鍵で、読んだ人はトピックの所有者になれます。鍵のファイルは、設定の「デバイスとバックアップ」にある「ファイルを使う」で指定してください。",
    },
    inviteAtStart:
      "これは非公開トピックへの招待です。kukuri を開いてから、「新しいメッセージ・トピック」の「招待を使う」に貼り付けてください。",
    open: "開く",
    paste: "文字列として貼り付ける",
    send: "このまま送信",
  },

  invite: {
    title: (name) => `${name} に招待`,
    options: "オプション",
    share: "招待を共有",
    message: {
      invites: (name, topic) =>
        `${name === null ? "" : `${name} さんから、`}kukuri の「${topic}」への招待が届きました。`,
      open: "参加するには、このリンクを開いてください。",
      paste:
        "このメッセージ全体をコピーし、kukuri の鉛筆ボタンから「招待を使う」に貼り付けてください。",
    },
    who: "使える人",
    once: "一人だけ",
    many: "100 人まで",
    lasts: "使える期間",
    spans: { hour: "1 時間", day: "1 日", week: "7 日間" },
    until: (at) => `${at.full} まで`,
    label: "ラベル",
    labelExample: "おばあちゃん用",
    labelHelp: "省略できます。あなたにだけ表示されます。",
    make: "招待を作る",
    making: "招待を作っています",
    another: "ほかの人を招待",
    howTo: "招待は文字列と QR コードです。ほかのアプリで送るか、読み取ってもらいます。",
    code: "QR コード",
    larger: "コードを大きく表示",
    smaller: "コードを小さく表示",
    text: "文字列",
    copy: "招待をコピー",
    textGone: "招待の文字列は保存されません。なくしたときは、別の招待を作ってください。",
    save: "ファイルに保存",
    saved: (path) => `${path} に保存しました`,
    notSaved: "ファイルを保存できませんでした",
    words: "照合ワード",
    wordsMore: "本人かどうか確かめるには、声で読み合わせてください。参加したあとでもできます。",
    warning: "招待を最初に使った 1 人が参加し、以前のメッセージも読めます。",
    warningMany: "招待を持つ人は誰でも参加でき、以前のメッセージも読めます。",
    unused: "まだ使われていません",
    usedBy: (names) => `${names.map(san).join("、")}が使いました`,
    over: "この招待はもう使えません",
    revoke: "取り消す",
    revoked: "取り消しました",
    done: "完了",
    mustBeHere: "メンバーの誰かがオンラインのときに使えます。",
    onlyNamed:
      "このデバイスがオンラインのときに使えます。使われるまで kukuri を起動したままにしてください。",
    notMade: (why) => `招待を作れませんでした：${why}`,
    notRevoked: "取り消せませんでした",
  },

  access: {
    member: (admins) =>
      `招待したり外したりできるのは管理者だけです。${admins.length === 0 ? "" : `${anyOf(admins)}に頼んでください。`}`,
    limited:
      "このデバイスは制限付きのため、招待したり外したりできません。全機能のデバイスを使うか、このデバイスを全機能として追加し直してください。",
    keyElsewhere:
      "あなたは管理者ですが、このトピックの鍵がこのデバイスにありません。鍵のあるデバイスを使ってください。",
  },

  heard: {
    done: "メンバーに伝わりました。",
    doneIn: (topic) => `${topic} のメンバーに変更が伝わりました。`,
    notYet:
      "直近の変更は、まだどのメンバーにも伝わっていません。kukuri を起動したままにしてください。",
    inMailbox:
      "直近の変更はメールボックスに入りました。メンバーには、次に kukuri を起動したときに届きます。",
    byOwnDevice: (device) =>
      `直近の変更について、メンバーからの確認はまだありません。あなたの ${device} も受け取って伝えようとしています。どちらかを起動したままにしてください。`,
    sign: (topic, more) =>
      `${topic} ${more === 0 ? "" : `ほか ${g(more)} 件`}の変更がまだ伝わっていません。起動したままにしてください。`,
  },

  open: {
    closed: "以前の招待",
    neverUsed: "誰も使いませんでした",
    title: "有効な招待",
    show: "表示",
    by: (name) => `${san(name)}が作成`,
    to: (name) => `${san(name)}宛て`,
    words: (words) => `照合ワード：${words}`,
    whom: (isOnce, until) =>
      `${isOnce ? "一人用" : "招待を持つ人用"}${until === null ? "" : `・${until.full} まで`}`,
    usedBy: (names) => `${names.map(san).join("、")}が使いました`,
  },

  check: {
    title: "招待を確認",
    discard: "破棄",
    join: (name) => `${name} に参加`,
    joinUnchecked: "照合せずに参加",
    expired: (name, at) =>
      `この招待は ${at.isToday ? at.clock : at.date} に期限が切れました。${name === null ? "招待した人" : san(name)}に再発行を頼んでください。`,
    notJoined: (why) => `参加していません：${why}`,
  },

  standing: {
    waits: (name) =>
      `kukuri を起動したままにしてください。${name === null ? "メンバー" : `${san(name)}か、ほかのメンバー`}がオンラインになると参加できます。`,
    waitsOffline: "オフラインです。つながったら、自動でこの招待を使います。",
    out: "あなたはメンバーから外れました。読んだ内容はこのデバイスに残ります。",
    left: "このトピックから退出しました。読んだ内容はこのデバイスに残ります。",
    deviceRemoved:
      "このデバイスはトピックから外されました。あなたは別のデバイスで引き続きメンバーです。読んだ内容はこのデバイスに残ります。",
    notIn: "このデバイスはトピックに参加していません。読んだ内容はこのデバイスに残ります。",
    invite_ended: "この招待は期限が切れました。再発行を頼んでください。",
    invite_withdrawn: "この招待は取り消されたか、すでに使われています。",
    invite_used: "この招待は取り消されたか、すでに使われています。",
    full: "メンバーが上限に達しているため、参加できませんでした。",
    false_ticket: (name) =>
      `このトピックでは無効な招待のため、参加できませんでした。${name === null ? "" : `${san(name)}に確かめてください。`}`,
    unsigned: "あなたの鍵で署名できず、参加できませんでした。",
    discard: "招待を破棄",
    useAnother: "別の招待を使う",
  },

  removal: {
    title: (name, topic) => `${topic} から ${san(name)}を外しますか？`,
    member: (day, by, all) =>
      `${day}からメンバー${by === null ? "" : `（${san(by)}の招待）`}・デバイス ${g(all)} 台`,
    does: "外すと、こうなります",
    noPosts: (name) => `新しいメッセージと値は ${san(name)}に届かなくなります。`,
    newKey: "残るメンバー全員の暗号化が更新されます。",
    invites: (n) =>
      `有効な招待 ${g(n)} 件が使えなくなります。使う予定だった人には新しい招待が必要です。`,
    seen: (name) => `あなたが外したことは、${san(name)}を含む全員に見えます。`,
    cannot: "外しても、変えられないこと",
    keeps: (name) => `${san(name)}が読んだものは手元に残り、人に見せることもできます。`,
    stays: (name) => `${san(name)}のメッセージはトピックに残ります。`,
    away: (whose, n, name) =>
      n > 2
        ? `デバイス ${g(n)} 台がオフラインです。変更が届くまでは、${san(name)}にメッセージを送ることがあります。`
        : `${whose.join("と ")}はオフラインです。変更が届くまでは、${san(name)}にメッセージを送ることがあります。`,
    again: (name) => `${san(name)}は、あとでまた招待できます。`,
    keep: () => "外さない",
    remove: (name) => `${san(name)}を外す`,
    removing: "外しています",
    who: "管理者はメンバーを外せます。管理者を外すには所有者の鍵が必要です。",
    isAdmin: (name, owner) =>
      `${san(name)}は管理者です。外すには所有者の鍵が必要です。${owner === null ? "" : `${san(owner)}に頼んでください。`}`,
    failed: (why) => `外せませんでした：${why}`,
    unchanged: "何も変更していません。",
    endsKey: (name) => `${san(name)}は退出済みです。外すと、戻るには新しい招待が必要になります。`,
    endsInvites: "有効な招待はすべて使えなくなります。",
    doneHere: (name) => `${san(name)}を外しました`,
    done: (name) => `${san(name)}はメンバーから外れました`,
    haveKey: (have, all) =>
      have === all ? allHaveKey(all) : `${g(all)} 台中 ${g(have)} 台に反映されました`,
    getsIt: (whose) => `${whose}には、オンラインに戻ると反映されます。`,
    manyGetIt: (n) => `デバイス ${g(n)} 台には、オンラインに戻ると反映されます。`,
    offline: (name) =>
      `このデバイスでは ${san(name)}を外しました。ほかのメンバーには、誰かとつながったときに伝わります。`,
    whose: (name, device) => `${san(name)}の${device}`,
    own: (whose) => `${whose}（このデバイス）`,
    awaySince: (at) => (at === null ? "オフライン" : `${from(at)}オフライン`),
    inviteEnded: (by, isOnce) =>
      `${by === null ? "あなた" : san(by)}が${isOnce ? "一人用に" : "誰でも使えるように"}作った招待は使えなくなりました。`,
    invitesEnded: (n) => `有効だった招待 ${g(n)} 件は使えなくなりました。`,
    needNew: "ほかの人のためのものだった場合は、新しい招待が必要です。",
    newInvite: "新しい招待を作る",
    nothingLeft: "完了しました。閉じてもかまいません。",
    close: "完了",
  },

  admin: {
    title: (name) => `${san(name)}を管理者にしますか？`,
    can: (name) => `${san(name)}は、人を招待し、管理者以外のメンバーを外せるようになります。`,
    cannot: "取り消すには、所有者の鍵でその人をトピックから外すしかありません。",
    seen: "あなたが行ったことは全員に見えます。",
    do: "管理者にする",
    done: (name) => `${san(name)}は管理者になりました`,
    failed: (why) => `管理者にできませんでした：${why}`,
    needsOwner: (owner) =>
      `所有者の鍵が必要です。${owner === null ? "" : `${san(owner)}に頼んでください。`}`,
  },

  key: {
    title: (name) => `${name} の暗号化を更新しますか？`,
    does: "新しい鍵はメンバー全員に自動で渡ります。オフラインの人は戻ったときに受け取ります。",
    why: "普段は必要ありません。鍵は毎週、また誰かを外したときに自動で替わります。鍵が他人に渡ったおそれがあるときに使ってください。",
    cannot: "古い鍵を持つ人は、その鍵で送られたものを引き続き読めます。",
    do: "更新する",
    done: "暗号化を更新しました",
    failed: (why) => `暗号化を更新できませんでした：${why}`,
  },

  leave: {
    text: "あなたのすべてのデバイスで退出し、新しいメッセージを読むことも、書くこともできなくなります。何も削除しません。メッセージは「退出したトピック」で読めます。",
    onlyHere: "このデバイスでだけトピックを止めます。何も削除しません。",
    heard: (name) => `${name} から退出しました。メンバーに伝わりました。`,
    unheard: (name) => `${name} から退出しました。まだどのメンバーにも伝わっていません。`,
    cannot: "戻るには新しい招待が必要です。",
    owner: (others) =>
      others === 0
        ? "あなたはこのトピックの所有者で、ほかにメンバーはいません。退出すると、あなたを招待できる人がいなくなります。"
        : `あなたはこのトピックの所有者です。残る ${g(others)} 人は、所有者の鍵がないと管理者を決めたり外したりできません。`,
    lastAdmin:
      "あなたは最後の管理者です。残るメンバーは、招待することも誰かを外すこともできなくなります。",
    keyStays:
      "所有者の鍵はこのデバイスに残り、その鍵で戻れます。設定の「デバイスとバックアップ」でファイルに移せます。",
  },

  copyCommand: "コマンドをコピー",

  erase: {
    how: "消去するには",
    howOrReturn: "消去するには、または戻るには",
    onComputer:
      "ブラウザーからはトピックを消去できません。パソコンのターミナルで次を実行してください。",
    afterLeaving:
      "メッセージを消去するには、退出したあとでパソコンのターミナルで次を実行してください。",
    open: "このデバイスから消去",
    title: (name) => `${name} を消去しますか？`,
    text: "このデバイスにあるメッセージ、メンバーの履歴、鍵を削除します。元には戻せません。誰にも通知せず、ほかのデバイスとバックアップには残ります。",
    ownerKey: (name) =>
      `${name} の所有者の鍵も削除します。ファイルにもバックアップにもなければ、今後は誰も管理者を決めたり外したりできません。`,
    unheard:
      "直近の変更は、まだどのメンバーにも伝わっていません。消去すると、このデバイスからは伝えられなくなります。",
    do: "トピックを消去",
    done: (name) => `${name} をこのデバイスから消去しました。`,
    failed: "トピックを消去できませんでした",
  },

  return: {
    onComputer: "オーナーとして戻るには、代わりに次を実行してください。",
    do: "所有者として戻る",
    title: (name) => `${name} に所有者として戻りますか？`,
    joins: "このデバイスにある所有者の鍵で参加し、新しいメンバーの鍵を作ります。",
    removes:
      "そのあと、あなたの以前のメンバーの鍵を外します。その鍵を持つなくしたデバイスも外れ、有効な招待はすべて使えなくなります。",
    waits: "ほかにメンバーがいる可能性がある場合は、その誰かが応答してから外します。",
    begun: "戻る手続きを始めました。メンバーに伝わるまで kukuri を起動したままにしてください。",
    failed: (why) => `戻れませんでした：${why}`,
    alone: {
      open: "誰も参加していない",
      title: (name) => `${name} のメンバーを待つのをやめますか？`,
      removes: "以前のメンバーの鍵を今すぐ外します。その鍵を持つなくしたデバイスも外れます。",
      shutsOut: "このデバイスが知らないうちに参加した人は締め出され、新しい招待が必要になります。",
      do: "今すぐ鍵を外す",
      done: "以前のメンバーの鍵を外しました。",
    },
  },

  warnings: {
    overQuota: (who) =>
      `${san(who)}がメンバーの変更を上限より多く行いました。メンバーから外すと止まります。`,
    inviteReused: (names) =>
      `一人用の招待で ${g(names.length)} 人が参加しました（${names.map(san).join("、")}）。心当たりのない人は外してください。`,
    stranger:
      "メンバーではないデバイスが接続しようとしました。この場合、kukuri は暗号化を更新します。",
    unknownTo: (who) =>
      `${san(who)}のデバイスが、あなたをメンバーとして認識していません。この状態が続くときは、新しい招待を頼んでください。`,
    unanswered:
      "このデバイスを復元してから、まだどのメンバーも応答していません。kukuri を起動したままにしてください。",
    returnWaits:
      "メンバーが応答するまで、以前のメンバーの鍵は外しません。kukuri を起動したままにしてください。",
  },
  removedByOwnerKey: (name, at) => `${when(at)}、所有者の鍵で ${san(name)}が外されました。`,
  madeAdmin: (name, at) => `${when(at)}、${san(name)}が管理者になりました。`,
  log: {
    isVoid: (what) => `無効：${what}`,
    ownerKeyRemoved: (whom) => `所有者の鍵で ${san(whom)}が外されました。`,
    madeAdmin: (whom) => `所有者の鍵で ${san(whom)}が管理者になりました。`,
    joinedByOwnerKey: (who) => `${san(who)}が所有者の鍵で参加しました。`,
    title: "メンバーの履歴",
    founded: (who) => `${san(who)}がトピックを作りました。`,
    removed: (who, whom) => `${san(who)}が ${san(whom)}を外しました。`,
    invited: (who, isOnce) =>
      isOnce
        ? `${san(who)}が一人用の招待を作りました。`
        : `${san(who)}が誰でも使える招待を作りました。`,
    revokedOne: (who, whose) =>
      whose === null
        ? `${san(who)}が招待を取り消しました。`
        : `${san(who)}が ${san(whose)}の招待を取り消しました。`,
    inviteUsed: (whose) => `${san(whose)}の招待が使われました。`,
    refused: (who) => `${san(who)}が参加しようとしましたが、認められませんでした。`,
    revokedAll: (who) => `${san(who)}がすべての招待を取り消しました。`,
    joined: (who, by) =>
      by === null
        ? `${san(who)}が参加しました。`
        : `${san(who)}が ${san(by)}の招待で参加しました。`,
    addedDevice: (who) => `${san(who)}がデバイスを追加しました。`,
    removedDevice: (who) => `${san(who)}がデバイスを外しました。`,
    left: (who) => `${san(who)}が退出しました。`,
    newKey: (who) => `${san(who)}が暗号化を更新しました。`,
    failed: "履歴を読み込めませんでした",
  },
};
