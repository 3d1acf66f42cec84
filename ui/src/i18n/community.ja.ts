// What the page says about links to topics and about open communities, in Japanese.
import { grouped } from "../domain/time";
import type { communityEn } from "./community.en";

export const communityJa: typeof communityEn = {
  writers: (n) =>
    n === 0 ? "この 1 週間のメッセージはありません" : `この 1 週間に ${grouped(n)} 人が書き込み`,
  link: {
    copy: "リンクをコピー",
    code: "QR コード",
    share: "リンクを共有",
    title: (topic) => `${topic} へのリンク`,
    means:
      "リンクがあれば誰でも参加できます。スマートフォンでは、kukuri の「公開トピック」でコードを読み取ります。",
    open: "このリンクを開く",
    damaged: "トピックへのリンクが欠けているか、間違っています。もう一度送ってもらってください。",
    notOpened: "リンクを開けませんでした。",
    waits: "これはトピックへのリンクです。kukuri が開いたらすぐに表示します。",
    postWaits: "メッセージが届くのを待っています",
    postMissing:
      "メッセージが見つかりませんでした。持っている人がオフラインか、送信者がまだ承認されていないようです。",
  },
  join: {
    title: (topic) => `${topic} に参加しますか？`,
    followTitle: (topic) => `${topic} でこの創設者を選びますか？`,
    onlyWelcomed:
      "この創設者とモデレーターが承認した人のメッセージだけが表示されます。すべてのメッセージを読むことも、あとで選び直すこともできます。",
    replaces: (name) => `今は ${name} さんを選んでいます。`,
    replacesOwn: "今はあなたが創設者です。選び直すと、自分のコミュニティは表示されなくなります。",
    follow: "この創設者を選ぶ",
    justOpen: "トピックだけ開く",
    others: "コミュニティは、誰でも、どんな名前でも作れます。ここで作った人は次のとおりです。",
    firstSeen: (time) => `初めて見た日時: ${time}`,
  },
  offer: {
    line: (name) => `${name} さんのコミュニティで承認されました。`,
    did: "さんのコミュニティで承認されました",
    open: "見る",
    later: "あとで",
  },
  found: {
    open: "コミュニティを作る",
    offer:
      "ここには誰でも書き込めます。創設者になると、読む人に誰のメッセージを見せるかを決められます。",
    title: (topic) => `${topic} にコミュニティを作る`,
    means:
      "あなたのリンクを開いた人には、あなたとモデレーターが承認した人のメッセージだけが表示されます。トピックの名前は、これからも誰でも使えます。",
    about: "説明",
    aboutExample: "どんな場所で、どんなルールがありますか？",
    choose: "承認する人を選ぶ",
    posts: (n) => `${grouped(n)} 件`,
    othersWait: "選ばなかった人は承認待ちになります。",
    inherit: "前のコミュニティのメンバー、ピン留め、非表示の人を引き継ぐ",
    postLink: "リンクをトピックに送信する",
    do: "作る",
    done: "コミュニティを作りました。リンクを共有しましょう。",
    failed: "コミュニティを作れませんでした",
  },
  roles: {
    founder: "創設者",
    moderator: "モデレーター",
    member: "メンバー",
    newcomer: "承認待ち",
    hidden: "非表示",
  },
  hosts: "モデレーター",
  pinned: "ピン留めしたメッセージ",
  editAbout: "説明を編集",
  addAbout: "説明を追加",
  failed: "変更できませんでした",

  waiting: (n) => `${grouped(n)} 人が承認待ち`,
  youWait: "モデレーターが承認すると、あなたのメッセージがみんなに表示されます。",
  youAreHidden: (by) =>
    `${by} さんがあなたを非表示にしました。メッセージはコミュニティに表示されません。`,
  postWaits: "モデレーターの承認を待っています",
  hiddenBy: (by) => `${by} さんが非表示にしました`,
  became: {
    host: (topic) => `${topic} のモデレーターになりました`,
    member: (topic) => `${topic} のメンバーになりました`,
    newcomer: (topic) => `${topic} で承認待ちに戻りました`,
    hidden: (topic) => `${topic} でモデレーターがあなたを非表示にしました`,
  },
  did: {
    host: "さんがあなたをモデレーターにしました",
    member: "さんがあなたをメンバーとして承認しました",
    newcomer: "さんの変更で承認待ちに戻りました",
    hidden: "さんがあなたを非表示にしました",
  },
  welcomedYou: "モデレーターに承認されました。あなたのメッセージはみんなに表示されます。",

  lists: {
    members: "メンバー",
    newcomers: "承認待ち",
    hidden: "非表示",
    all: "すべてのメッセージ",
  },
  listMeans: {
    members: "この人たちのメッセージがタイムラインに表示されます。",
    newcomers: "モデレーターが承認すると、メッセージがタイムラインに表示されます。",
    hidden: "誰が誰を非表示にしたかは、全員が確認できます。",
    all: "創設者を選ばない場合のトピックです。承認待ちの人や、非表示のメッセージも含みます。",
  },
  listEmpty: {
    members: "メンバーはまだいません。",
    newcomers: "承認待ちの人はいません。",
    hidden: "非表示の人やメッセージはありません。",
    all: "メッセージはまだありません。",
  },
  wasMember: "元メンバー",
  allOf: (n) => `${grouped(n)} 件のメッセージをすべて表示`,
  theirPosts: "この人のメッセージを表示",
  onePost: "メッセージ 1 件",
  overlooked: "モデレーターがメッセージに気づかないときは、別の方法で公開鍵を伝えてください。",
  byKey: "公開鍵で承認する",
  noKey: "公開鍵は npub1 で始まる 63 文字です。",

  welcome: "承認",
  hide: "非表示にする",
  welcomePerson: (name) => `${name} さんを承認`,
  hidePerson: (name) => `${name} さんを非表示にする`,
  hidePost: "このメッセージを非表示にする",
  showPost: "このメッセージを再表示する",
  showAgain: "再表示する",
  welcomed: (name) => `${name} さんを承認しました`,
  hid: (name) => `${name} さんを非表示にしました。この操作は全員に見えます`,
  hidPost: "メッセージを非表示にしました。この操作は全員に見えます",

  moderator: {
    add: "モデレーターを追加",
    means:
      "モデレーターは、人を承認したり、人やメッセージを非表示にしたりできます。任命できるのはあなただけです。",
    nobody: "最近書き込んだメンバーから選びます。該当する人はまだいません。",
    make: "モデレーターにする",
    made: (name) => `${name} さんをモデレーターにしました。あなたのリンクを開いてもらってください`,
    end: "モデレーターを解任",
    endTitle: (name) => `${name} さんをモデレーターから解任しますか？`,
    endMeans:
      "メンバーとしては残ります。この人が行った承認と非表示は、引き継がなければ無効になります。",
    nothingChanges: "ほかの人の役割は変わりません。",
    change: (from, to) => `${from} → ${to}`,
    posts: (n) => `${grouped(n)} 件のメッセージの表示が変わります。`,
    keep: "この人の判断を自分のものとして引き継ぐ",
  },
  founder: {
    change: "創設者を変える",
    means: (name) =>
      `今は ${name} さんを選んでいます。この選択はあなただけのもので、トピックの名前に所有者はいません。`,
    meansOwn: "あなたが創設者です。ここで選び直しても、ほかの人の選択は変わりません。",
    byLink: "リンクで別の創設者を選ぶ",
    notOne: "このリンクには、このトピックの創設者が入っていません。",
    next: "続ける",
    none: "誰も選ばない",
    noneMeans: "タイムラインに全員のメッセージが表示されます。",
    own: "自分でコミュニティを作る",
    ownMeans: "創設者がいなくなっても、あなたのリンクでコミュニティを続けられます。",
  },
};
