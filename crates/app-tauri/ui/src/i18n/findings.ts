// What the checks of this device find, and what to do about it. English comes from Rust; here is its
// Japanese, and shorter English where there is little room. A finding without its words is an error
// of the compiler.
import type { Cause, CheckView, Conclusion, Finding, Language, Standing } from "../ipc/bindings";
import { adviceIn } from "./advice";
import { meaningOf } from "./errors";
import { phrased } from "./phrased";
import { japanese as reason } from "./reasons";

/** What a check found, for the narrow column of the panel. */
export function findingOf(check: CheckView, language: Language): string {
  if (check.finding === undefined) return check.detail;
  return language === "ja"
    ? phrased(japanese(check.finding))
    : (shorter(check.finding) ?? check.detail);
}

/** What has to be mended, and how; null if nothing has to. */
export function diagnosisOf(
  found: Conclusion,
  language: Language,
): { cause: string; remedy: string | null } | null {
  if (found.cause === null) return null;
  if (language === "en" || found.diagnosis === undefined || found.diagnosis === null) {
    return { cause: found.cause, remedy: found.remedy };
  }
  const { cause, advice } = found.diagnosis;
  const [said, remedy] = causeInJapanese(cause);
  return {
    cause: phrased(said),
    remedy: advice === null ? phrased(remedy) : adviceIn(advice, language),
  };
}

/** English that is shorter than that of Rust; null where that is short enough. */
function shorter(finding: Finding): string | null {
  switch (finding.kind) {
    case "udp_works":
    case "multicast_works":
      return "works";
    case "dht_known":
    case "dht_answers":
      return `${String(finding.nodes)} nodes known`;
    case "keyring_works":
      return `answers in ${String(finding.took_ms)} ms`;
    case "sealed_file":
      return "sealed file, readable";
    case "database_sound":
      return finding.largest === null ? `${finding.size}, sound` : null;
    case "clock_agrees":
    case "clock_synchronised":
      return "right";
    case "clock_ahead":
      return finding.is_wrong ? `${finding.time} ahead` : null;
    case "clock_behind":
      return finding.is_wrong ? `${finding.time} behind` : null;
    case "clock_not_compared":
      return "not compared yet";
    case "node_runs":
      return `version ${finding.version}`;
    case "listens":
      return `UDP port ${String(finding.port)}`;
    case "relay_connected":
    case "relay_answers":
      return "works";
    default:
      return null;
  }
}

function japanese(finding: Finding): string {
  switch (finding.kind) {
    case "node_runs":
      return `バージョン ${finding.version}`;
    case "no_node":
      return "このプロファイルのノードは動いていません";
    case "node_killed":
      return "動いているノードがなく、前のノードは強制終了されました";
    case "node_starts":
      return "ノードが起動中です";
    case "node_silent":
      return "制御ソケットはありますが、ノードが応答しません";
    case "node_copied":
      return `フォルダーが複製され、このプロファイルが ${finding.address} でも動いています`;
    case "profile_held":
      return `${finding.holder} がプロファイルを使っていて、応答しません`;
    case "listens":
      return `UDP ポート ${String(finding.port)}`;
    case "port_free":
      return "設定したポートは空いています";
    case "any_port":
      return "空いているポートを使います";
    case "port_taken":
      return `ほかのプログラムがポート ${String(finding.port)} を使っています`;
    case "no_such_address":
      return `この端末のどのインターフェースにも ${finding.address} がありません`;
    case "bound_elsewhere":
      return `${finding.address} だけで待ち受けていますが、この端末は ${finding.usual} で外とつながっています`;
    case "no_database":
      return "まだありません";
    case "database_sound": {
      const { size, largest } = finding;
      if (largest === null) return `${size}、破損なし`;
      return `${size}、破損なし。#${largest.topic} は ${largest.stored}（上限 ${largest.most}）`;
    }
    case "database_opens":
      return `${finding.size}、開けます。全体を調べるには ${String(finding.secs)} 秒以上かかります`;
    case "keyring_works":
      return `${String(finding.took_ms)} ms で応答`;
    case "sealed_file":
      return "ファイル、読み出し可";
    case "no_sealed_file":
      return "封じたファイルは最初の起動時に作られます";
    case "clock_not_compared":
      return "まだ比べていません";
    case "clock_alone":
      return "まだ誰からも時刻を聞いておらず、システムも時刻サーバーに合わせていません";
    case "clock_synchronised":
    case "clock_agrees":
      return "合っています";
    case "clocks_of_others":
      return `${ofMembers(finding)}の時計と ${finding.time} の差。ずれているのは相手の時計のようです`;
    case "clock_ahead":
      if (finding.is_wrong) return `${finding.time} 進んでいます`;
      return `${ofMembers(finding)}の時計より ${finding.time} 進んでいます。どちらかがずれています`;
    case "clock_behind":
      if (finding.is_wrong) return `${finding.time} 遅れています`;
      return `${ofMembers(finding)}の時計より ${finding.time} 遅れています。どちらかがずれています`;
    case "switched_off":
      return "設定で無効";
    case "dht_known":
    case "dht_answers":
      return `${String(finding.nodes)} ノードを把握`;
    case "dht_silent": {
      const why = finding.why === null ? "" : ` (${finding.why})`;
      return `${String(finding.asked)} 個の入口のノードのどれも ${String(finding.secs)} 秒以内に応答しません${why}`;
    }
    case "multicast_works":
      return "使えます";
    case "no_multicast":
      return `この環境ではマルチキャストを使えません：${reason(finding.why)}`;
    case "udp_works":
      return "往復できます";
    case "udp_works_to_configured":
      return "設定した DHT ノードとパケットが往復しています";
    case "configured_silent":
      return "設定した DHT ノードだけに問い合わせ、どれも応答しません";
    case "internet_not_asked":
      return "インターネットには問い合わせません";
    case "udp_works_without_dht":
      return "DHT 以外とは往復できます";
    case "false_names":
      return "存在しない名前にネームサーバーがアドレスを返します";
    case "udp_blocked":
      return "遮断されています。TCP は使えます";
    case "no_internet":
      return `インターネットから応答がなく、TCP も使えません：${finding.why}`;
    case "relay_connected":
      return "接続しています";
    case "relay_answers":
      return "応答します";
    case "no_relay":
      return finding.why === null ? "応答しません" : `応答しません：${finding.why}`;
    case "members_here":
      return `${String(finding.of)} 個のトピックのうち ${String(finding.topics)} 個でつながっています`;
    case "still_looking":
      return "まだ誰も見つからず、探しています";
    case "topic_trouble":
      return `#${finding.topic}：${causeInJapanese(finding.cause)[0]}`;
    case "in_private_topics":
      return `${String(finding.topics)} 個のトピックのメンバーです`;
    case "not_in_topic":
      return `#${finding.topic}：${STANDINGS[finding.standing]}`;
    case "no_topic_secret":
      return `#${finding.topic}：秘密がまだ届いていません`;
    case "failed":
      return meaningOf({ code: finding.code, message: finding.text, hint: null }, "ja");
  }
}

const STANDINGS: Record<Standing, string> = {
  waiting: "入れてくれるメンバーを待っています",
  in: "メンバーです",
  out: "もうメンバーではありません",
  left: "退出しました",
  invite_ended: "招待の期限が切れています",
  invite_withdrawn: "招待は取り消されました",
  invite_used: "招待はほかの人が使いました",
  full: "トピックは満員です",
  false_ticket: "招待の内容が正しくありません",
  unsigned: "鍵で署名できませんでした",
};

const ofMembers = ({ members, of }: { members: number; of: number }) =>
  `${String(of)} 人のうち ${String(members)} 人`;

/** A cause, and what to do about it. */
function causeInJapanese(cause: Cause): [string, string] {
  switch (cause) {
    case "disk_full":
      return [
        "ディスクに空きがなく、何も保存できません",
        "ディスクに空きを作ってください。kukuri は自動で続けます",
      ];
    case "read_only":
      return [
        "データベースに書き込めません",
        "プロファイルのフォルダーとファイルをこのユーザーが書き込めるようにしてください",
      ];
    case "database_damaged":
      return [
        "データベースが壊れています",
        "kukuri.db をバックアップから戻すか、別の場所に移してください。ほかの人が持っている書き込みは送り直されます",
      ];
    case "old_program":
      return [
        "データベースは新しいバージョンの kukuri のもので、このバージョンでは読めません",
        "新しいバージョンの kukuri を使ってください",
      ];
    case "database":
      return [
        "データベースが使えません",
        "kukuri.db をバックアップから戻すか、別の場所に移してください。ほかの人が持っている書き込みは送り直されます",
      ];
    case "keyring_locked":
      return [
        "キーリングがロックされています。中の鍵がないとノードは起動しません",
        "デスクトップにログインするか、キーリングのプログラムでロックを解除して、もう一度試してください",
      ];
    case "keyring_slow":
      return [
        "キーリングが応答しません。中の鍵がないとノードは起動しません",
        "入力を待っているキーリングのウィンドウがないか探すか、キーリングを再起動してください",
      ];
    case "no_keyring":
      return [
        "ここにはキーリングがありません。中の鍵がないとノードは起動しません",
        "このデスクトップのキーリングを起動するか、新しいプロファイルの鍵をファイルに保管してください",
      ];
    case "keys":
      return [
        "鍵が読めません。鍵がないとノードは起動しません",
        "このプロファイルの鍵の保存先を確認してください（kukuri status）",
      ];
    case "profile_in_use":
      return [
        "応答するノードではないプログラムが、このプロファイルを使っています",
        "そのプログラムを終えてください",
      ];
    case "node_version":
      return [
        "動作中のノードとこのプログラムのバージョンが違います",
        "両方に同じバージョンの kukuri を使うか、先に動いている方を止めてください",
      ];
    case "node":
      return [
        "動作中のノードが応答しません",
        "そのプロセスを止めて、起動し直してください（kukuri up）",
      ];
    case "node_killed":
      return [
        "前のノードが強制終了されました。サービスの時間制限、メモリー不足、停電などが考えられます",
        "起動し直してください（kukuri up）。繰り返すときは、サービスの制限を緩めてください",
      ];
    case "port_taken":
      return [
        "kukuri が使うポートを、ほかのプログラムが使っています",
        "そのプログラムを終えるか、network.bind か metrics.addr で別のポートを選んでください",
      ];
    case "wrong_interface":
      return [
        "待ち受けているインターフェースには、誰からも届きません",
        "network.bind を外してすべてのインターフェースで待ち受けるか、正しいもののアドレスを設定してください",
      ];
    case "clock_ahead":
      return [
        "この端末の時計がずれています。ほかの人はあなたの書き込みを受け取りません",
        SET_THE_CLOCK,
      ];
    case "clock_behind":
      return ["この端末の時計がずれています。ほかの人の書き込みが遅れて届きます", SET_THE_CLOCK];
    case "false_names":
      return [
        "このネットワークのネームサーバーは、ゲスト用ネットワークのログイン前のように、偽のアドレスを返します",
        "ブラウザーでネットワークにログインするか、別のネームサーバーを使ってください",
      ];
    case "no_internet":
      return [
        "この端末からインターネットに届きません",
        "ネットワークを確認してください。プロキシがあれば HTTPS_PROXY を設定します。インターネットのない LAN では「LAN のみ」にします",
      ];
    case "udp_blocked":
      return [
        "このネットワークはインターネットへの UDP を遮断しています（TCP は使えます）",
        "外向きの UDP を許可してください。または HTTPS で届くリレーを使い（network.mode は internet、network.relays）、チケットか network.peers で参加してください",
      ];
    case "proxy":
      return [
        "プロキシ経由でどのリレーにも届きません",
        "HTTPS_PROXY のアドレスとパスワード、プロキシがリレーへの接続を許可しているかを確かめてください。プロキシが不要なリレーは NO_PROXY に書きます",
      ];
    case "relay_certificate":
      return [
        "リレーの証明書を信頼できません",
        "プライベート CA が発行した証明書なら、その CA の証明書を network.ca_file に設定してください。そうでなければ、リレーの名前とこの端末の時計を確かめてください",
      ];
    case "relay_only":
      return [
        "UDP が遮断されています。リレーは使えますが、トピックの名前では参加者を見つけられません",
        "チケットと、以前につながった参加者は使えます。新しい公開トピックでは、参加者の端末で /status が示す相手を network.peers に設定するか、外向きの UDP を許可してください",
      ];
    case "dht":
      return ["DHT に届きません", "応答する DHT ノードか、つなぐ相手を設定してください"];
    case "removed":
      return [
        "ある非公開のトピックから外されました",
        "管理者に招待を頼み、それで参加してください（kukuri topic accept）",
      ];
    case "invite_ended":
      return [
        "非公開のトピックに入る前に、招待の期限が切れました",
        "管理者に新しい招待を頼み、それで参加してください",
      ];
    case "invite_withdrawn":
      return [
        "非公開のトピックへの招待は取り消されました",
        "管理者に新しい招待を頼み、それで参加してください",
      ];
    case "invite_used":
      return [
        "非公開のトピックへの招待は一人用で、ほかの人がすでに使いました",
        "招待した人にそのことを伝え、新しい招待を頼んでください",
      ];
    case "not_in_topic":
      return [
        "この端末は、ある非公開のトピックのメンバーではありません",
        "管理者に招待を頼み、それで参加してください（kukuri topic accept）",
      ];
    case "other_secret":
      return [
        "メンバーは応答しますが、この非公開のトピックの別の秘密を使っています",
        "メンバーが新しい秘密を送るまで kukuri を動かしておくか、管理者に招待を頼んでください",
      ];
    case "no_secret_yet":
      return [
        "非公開のトピックのメンバーですが、その秘密がまだ届いていません",
        "秘密を持つメンバーがオンラインになるまで、kukuri を動かしておいてください",
      ];
    case "no_log_yet":
      return [
        "相手は応答しますが、非公開のトピックの記録がまだ届いていません",
        "kukuri を動かしておいてください。変わらなければ、相手は退出したか招待を知らないので、新しい招待を頼んでください",
      ];
    case "no_member_online":
      return [
        "ある非公開のトピックのメンバーから、まだ応答がありません",
        "メンバーに kukuri の起動を頼んでください。この端末は動いている間、頼み続けます",
      ];
    case "other_version":
      return [
        "あるメンバーの kukuri は、別のバージョンのプロトコルを使っています",
        "双方で最新の kukuri を使ってください",
      ];
    case "peer_elsewhere":
      return [
        "相手は応答しますが、このトピックに参加していません",
        "相手の側でも、一字一句同じ名前でこのトピックに参加してください",
      ];
    case "relay_down":
      return [
        "どのリレーにも届きません。リレーがないとつながらない人もいます",
        "network.relays のリレーが動いているか確かめるか、設定を外して公開のリレーを使ってください",
      ];
    case "no_way_through":
      return [
        "相手は見つかりましたが、パケットが届きません。双方が NAT やファイアウォールの内側にいて、助けるリレーもありません",
        "リレーを使うか、どちらかの側で kukuri の UDP ポートを開けてください",
      ];
    case "name_or_clock":
      return [
        "このネットワークのほかの端末で kukuri が動いていますが、どれもこのトピックにいません",
        "トピックの名前を一字ずつ比べ、次に時計を比べてください",
      ];
    case "all_off":
      return ["人を探す方法がすべて無効です", "どれかを有効にするか、つなぐ相手を設定してください"];
    case "clock_off":
      return ["この端末の時計がずれています。書き込みの順序が乱れます", SET_THE_CLOCK];
    case "time_limit":
      return [
        "DHT が制限時間内に応答しません",
        "discovery.dht.timeout_ms を大きくするか、ネットワークが遅い原因やパケットが失われる原因を調べてください",
      ];
    case "pkarr_relay_down":
      return [
        "どの Pkarr リレーも応答しません。それが必要な人は、この端末のアドレスを見つけられません",
        "network.pkarr_relays のリレーが動いているか、そのアドレスが正しいか確かめてください",
      ];
    case "multicast":
      return [
        "同じ LAN の人をマルチキャストで見つけられません",
        "ネットワークに接続するか、マルチキャストを許可してください（ゲスト用のネットワークでは禁止されていることがよくあります）",
      ];
    case "clocks_differ":
      return [
        "この端末の時計とメンバーの時計が合っていません",
        "どちらがずれているか確かめて合わせてください。ネットワーク時刻を有効にするのが確実です",
      ];
    case "clock_of_member":
      return [
        "あるメンバーの時計がずれています。この端末の時計は合っています",
        "その人に、時計を合わせるよう頼んでください。ネットワーク時刻を有効にするのが確実です",
      ];
    case "nobody_else":
      return [
        "すべて正常ですが、今このトピックにはほかに誰もいません",
        "トピックの名前をほかの人に伝えてください。kukuri を動かしておけば、来た人と自動でつながります",
      ];
  }
}

const SET_THE_CLOCK = "時計を合わせてください。ネットワーク時刻を有効にするのが確実です";
