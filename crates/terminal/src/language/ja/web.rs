//! `kukuri web`.

use super::Pairs;

pub const HELP: Pairs = &[
    (
        "Your node serves the page of the desktop app. The browser holds no key, and works only while the node runs.\n\
         The port is open only while a browser is signed in, a code is open, or web.listen is set.",
        "ノードがデスクトップアプリと同じ画面を配信する。ブラウザーは鍵を持たず、ノードが動いている間だけ使える。\n\
         ポートが開くのは、ブラウザーがサインインしている間、コードが有効な間、web.listen を設定したときだけ。",
    ),
    (
        "Without a command, this prints a link for a browser on this machine. If no node runs, it runs one until Ctrl-C.",
        "コマンドを付けなければ、この端末のブラウザー用のリンクを表示する。ノードが動いていなければ、Ctrl-C まで動かす。",
    ),
    (
        "A node must be running. Scan the code with the phone, compare three words, and allow it here. A browser that\n\
         you allow reads and writes as you: show the code to nobody. It works once, for 10 minutes.",
        "ノードが動いている必要がある。スマートフォンでコードを読み取り、3 語を見比べて、ここで許可する。許可したブラウザーは\n\
         あなたとして読み書きできるので、コードは人に見せない。1 回限り、10 分間有効。",
    ),
    (
        "The browser loses its access at once, also if no node runs. It never held a key. Invites that it made stay\n\
         open unless you close them; on a terminal, kukuri asks.",
        "ブラウザーはすぐに使えなくなる。ノードが動いていなくてもよい。ブラウザーが鍵を持ったことはない。そのブラウザーで作った招待は、\n\
         閉じない限り有効なまま。端末では、閉じるかどうかを尋ねる。",
    ),
    (
        "Use kukuri in a browser, on this machine or on a phone",
        "この端末やスマートフォンのブラウザーで kukuri を使う",
    ),
    (
        "Serve browsers at this ip:port; 'kukuri web add' signs one in",
        "この ip:port でブラウザーからの接続を待ち受ける。サインインは 'kukuri web add' で行う",
    ),
    (
        "Open the link in this machine's browser",
        "リンクをこの端末のブラウザーで開く",
    ),
    (
        "Sign in a phone or another browser, with a code",
        "コードでスマートフォンなどのブラウザーをサインインさせる",
    ),
    (
        "Your name for the browser; by default what it calls itself",
        "ブラウザーに付ける名前。省略するとブラウザーが名乗る名前になる",
    ),
    (
        "Let in the first browser that uses the code, and do not wait for it",
        "最初にコードを使ったブラウザーをそのまま許可する。サインインは待たない",
    ),
    (
        "List the browsers that are signed in",
        "サインイン中のブラウザーを一覧する",
    ),
    ("Give a browser another name", "ブラウザーの名前を変える"),
    ("The browser's name, or its id", "ブラウザーの名前または ID"),
    ("The new name of the browser", "ブラウザーの新しい名前"),
    (
        "Sign out a browser, for example that of a lost phone",
        "なくしたスマートフォンなどのブラウザーをサインアウトさせる",
    ),
    (
        "Sign out every browser, and end all unused codes",
        "すべてのブラウザーをサインアウトし、未使用のコードも無効にします",
    ),
    (
        "Also close the invites that it made",
        "そのブラウザーで作った招待も閉じる",
    ),
];

pub const SAID: Pairs = &[
    ("id", "識別子"),
    ("browser", "ブラウザー"),
    ("use", "利用"),
    (
        "browsers at {url}; to sign one in: kukuri web add",
        "ブラウザー用のアドレス: {url}。サインインさせるには: kukuri web add",
    ),
    ("browsers", "ブラウザー"),
    (
        "This link signs in one browser as you, within 10 minutes:",
        "このリンクで、10 分以内にブラウザーを 1 つ、あなたとしてサインインできます:",
    ),
    (
        "no browser could be started; open the link yourself",
        "ブラウザーを起動できませんでした。リンクを自分で開いてください",
    ),
    (
        "for a new code: kukuri web add",
        "新しいコードを作るには: kukuri web add",
    ),
    (
        "warning: something keeps browsers out; to see what: kukuri doctor",
        "警告: ブラウザーが接続できない状態です。原因を調べるには: kukuri doctor",
    ),
    (
        "unused codes that have ended now: {count}",
        "無効にした未使用のコード: {count} 件",
    ),
    (
        "the page at {address} works while this command runs; Ctrl-C stops it",
        "{address} のページは、このコマンドが動いている間だけ使えます。Ctrl-C で止まります",
    ),
    (
        "waiting for the browser, for 10 minutes (Ctrl-C ends the code)",
        "ブラウザーを 10 分間待ちます（Ctrl-C でコードを無効にします）",
    ),
    (
        "\"{name}\" is signed in; to end that: kukuri web remove {id}",
        "「{name}」がサインインしました。やめるには: kukuri web remove {id}",
    ),
    (
        "A browser asks to sign in. It calls itself {agent}.",
        "ブラウザーがサインインを求めています。{agent} と名乗っています。",
    ),
    (
        "Does it show these three words? Allow this browser? [y/N] ",
        "同じ 3 語が出ていますか？ このブラウザーを許可しますか？ [y/N] ",
    ),
    (
        "the browser {id} is called {name} now",
        "ブラウザー {id} の名前を {name} にしました",
    ),
    (
        "Open invites that were made in the browser: {count}. Close them too? [Y/n] ",
        "ブラウザーで作った有効な招待が {count} 件あります。これも閉じますか？ [Y/n] ",
    ),
    (
        "Open this link in the browser, or open {address} and type {code}.",
        "このリンクをブラウザーで開くか、{address} を開いて {code} と入力してください。",
    ),
    (
        "A browser that you allow reads and writes as you. Show the code to nobody.",
        "許可したブラウザーは、あなたとして読み書きできます。コードは人に見せないでください。",
    ),
    (
        "The browser will warn of the certificate, which this node made itself. Its SHA-256 is:",
        "証明書はこのノードが自分で作ったものなので、ブラウザーが警告を出します。SHA-256 は次のとおりです:",
    ),
    (
        "Only this machine reaches that address. For a phone, connect to a network, and set web.listen to 0.0.0.0:PORT or leave it out.",
        "このアドレスには、この端末からしか届きません。スマートフォンから使うには、ネットワークにつなぎ、web.listen を 0.0.0.0:PORT にするか設定を外してください。",
    ),
    ("the page is at {url}", "ページのアドレス: {url}"),
    (
        "the port for browsers is closed",
        "ブラウザー用のポートは閉じています",
    ),
    (
        "no browser is signed in; to sign one in: kukuri web add",
        "サインイン中のブラウザーはありません。サインインさせるには: kukuri web add",
    ),
    ("shows the page now", "いま表示中"),
    ("last used {time} ago", "最後の利用は {time} 前"),
    ("signed out", "サインアウト済み"),
    (
        "open invites of a signed-out browser: {count}; to close them: kukuri web remove {id} --close-invites",
        "サインアウト済みのブラウザーの有効な招待: {count} 件。取り消すには: kukuri web remove {id} --close-invites",
    ),
    (
        "{who} joined #{topic} by an invite of \"{name}\"",
        "{who} が「{name}」の招待で #{topic} に参加しました",
    ),
    (
        "they stay members until you remove them: kukuri topic remove NAME KEY",
        "外すまではメンバーのままです。外すには: kukuri topic remove NAME KEY",
    ),
    ("gets notifications", "通知あり"),
    (
        "\"{name}\" is signed out",
        "「{name}」をサインアウトさせました",
    ),
    (
        "no browser was signed in",
        "サインイン中のブラウザーはありませんでした",
    ),
    (
        "invites that were made there and are closed now: {count}",
        "そこで作った招待を {count} 件閉じました",
    ),
    (
        "invites that were made there and are still open: {count}; to see them: kukuri topic invites NAME",
        "そこで作った招待が {count} 件、有効なまま残っています。確認するには: kukuri topic invites NAME",
    ),
];
