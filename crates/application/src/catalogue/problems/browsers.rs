//! The errors of serving browsers, with their remedies: the port, signing in, and the requests that the server refuses.
//!
//! The parent module explains the form of a row.

problems! {
    /// A problem with a browser, or with serving browsers.
    BrowserProblem {
        NoPage => Refused,
            "this program was built without the page for browsers",
            "このプログラムは、ブラウザー用のページを含めずにビルドされています",
            remedy = BrowserRemedy::GetPage;
        PageUnreadable { folder: String, cause: String } => Config,
            "the page in {folder} (web.page) cannot be read: {cause}",
            "{folder}（web.page）のページを読めません: {cause}";
        WebNotServed { address: String, cause: String } => Network,
            "browsers cannot be served at {address}: {cause}",
            "{address} でブラウザーからの接続を待ち受けられません: {cause}",
            remedy = BrowserRemedy::MoveWeb;
        CertificateUnusable { file: String, cause: String } => Config,
            "the certificate or key in {file} cannot be used: {cause}",
            "{file} の証明書または鍵を使えません: {cause}",
            remedy = BrowserRemedy::CheckCertificate;
        NoLastingNode => NoNode,
            "a browser needs a node that keeps running, and this profile has none",
            "ブラウザーには動き続けるノードが必要ですが、このプロファイルでは動いていません",
            remedy = super::NodeRemedy::StartNode;

        NoSite => Refused,
            "this build lacks the files of the app for a host",
            "このビルドには、配信元に置くアプリのファイルがありません",
            remedy = BrowserRemedy::GetSite;
        SiteFolderInUse { folder: String } => Refused,
            "{folder} has other files, and the host of the app must serve nothing else; name a new folder",
            "{folder} にはほかのファイルがあります。アプリの配信元にはほかのものを置けないので、新しいフォルダーを指定してください";
        NoAppUrl => Config,
            "web.app_url is not set",
            "web.app_url が設定されていません";
        PublicUrlFirst => Config,
            "web.app_url is not used while web.public_url is set",
            "web.public_url が設定されている間、web.app_url は使われません";
        ModeWithoutRelays => Config,
            "web.app_url needs relays, and network.mode is not internet",
            "web.app_url にはリレーが必要ですが、network.mode が internet ではありません";
        NoRelayForPhones => Network,
            "no relay answers",
            "応答するリレーがありません";
        HostFileMissing { url: String, cause: String } => Network,
            "{url} cannot be fetched: {cause}",
            "{url} を取得できません: {cause}";
        HostFileChanged { url: String } => Network,
            "{url} is not the file that site.json lists",
            "{url} が site.json の一覧にあるファイルと一致しません";
        HostWithoutApp { url: String } => Network,
            "{url} serves something other than the app",
            "{url} にはアプリ以外のものが置かれています";
        HostTooNew { url: String } => Refused,
            "the app at {url} needs a newer version on this computer",
            "{url} のアプリを使うには、このパソコンの更新が必要です";
        HostTooOld { url: String } => Refused,
            "the app at {url} is too old for this version",
            "{url} のアプリは、このバージョンには古すぎます";

        NoBrowser { browser: String } => NotFound,
            "no browser \"{browser}\" is signed in",
            "ブラウザー「{browser}」はサインインしていません",
            remedy = BrowserRemedy::ListBrowsers;
        BrowserNameInvalid { limit: usize } => Usage,
            "the name of a browser is one line of 1 to {limit} characters",
            "ブラウザーの名前は、1〜{limit} 文字の 1 行にしてください";
        BrowserNameTaken { name: String } => Refused,
            "a browser is called \"{name}\" already",
            "「{name}」という名前のブラウザーがすでにあります",
            remedy = BrowserRemedy::ListBrowsers;
        TooManyBrowsers { limit: usize } => Refused,
            "{limit} browsers are signed in; sign one out first",
            "すでに {limit} 個のブラウザーがサインインしています。先にどれかをサインアウトしてください",
            remedy = BrowserRemedy::ListBrowsers;
        TooManyCodes { limit: usize } => Busy,
            "{limit} codes are open; use one, or wait until one ends",
            "有効なコードがすでに {limit} 個あります。どれかを使うか、期限が切れるまで待ってください";
        NobodyAsks => NotFound,
            "no browser waits for an answer: the code has expired, or was not used",
            "許可を待っているブラウザーはありません。コードは期限切れか、まだ使われていません";
        NobodyToAsk => Usage,
            "there is no terminal on which to compare the three words",
            "3 語を見比べるためのターミナルがありません",
            remedy = BrowserRemedy::SkipWords;
        OpenWithCommand => Usage,
            "opening this machine's browser goes with no other command",
            "このデバイスのブラウザーを開く指定は、ほかのコマンドと一緒には使えません";
        CodeEnded => Ticket,
            "the code has expired, and no browser was signed in",
            "コードの期限が切れました。サインインしたブラウザーはありません",
            remedy = BrowserRemedy::MakeNewCode;

        WrongCode => Ticket,
            "this code is wrong, used or expired",
            "このコードは正しくないか、使用済みか、期限切れです",
            remedy = BrowserRemedy::MakeNewCode;
        SignInRefused => Refused,
            "this browser was not allowed",
            "このブラウザーは許可されませんでした",
            remedy = BrowserRemedy::MakeNewCode;
        SignedOut => Refused,
            "this browser is not signed in",
            "このブラウザーはサインインしていません",
            remedy = BrowserRemedy::MakeNewCode;
        AnswerDropped => Request,
            "this was done already, but its answer was lost; load the page again to see the result",
            "この操作は完了していますが、応答が失われました。ページを読み込み直すと結果を確認できます";
        TooManyTries => Busy,
            "too many requests came from this address; wait a minute",
            "このアドレスからの要求が多すぎます。1 分ほど待ってください";
        TooManyStreams { limit: usize } => Busy,
            "this browser shows the page in {limit} windows; close one",
            "このブラウザーでは {limit} 個のウィンドウでページが開いています。どれかを閉じてください";
        MethodNotForBrowser { method: String } => Refused,
            "a browser may not call {method}; do this on the computer",
            "ブラウザーからは {method} を呼び出せません。パソコンで操作してください";
        UnknownHost => Refused,
            "this node is not served under that name; if the name is right, set web.public_url to it",
            "このノードはその名前では公開されていません。正しい名前なら web.public_url に設定してください";
        ForeignOrigin => Refused,
            "the request comes from another page; behind a proxy, set web.public_url",
            "別のページからの要求です。プロキシを使う場合は web.public_url を設定してください";
        RequestTooLarge { limit: String } => Request,
            "the request is larger than {limit}",
            "要求が {limit} を超えています";
        NoSubscription => Refused,
            "this browser gets no notifications; switch them off and on again",
            "このブラウザーの通知は届かない状態です。通知をいったんオフにして、もう一度オンにしてください";
        PushRefused { cause: String } => Refused,
            "notifications cannot be sent to this browser: {cause}",
            "このブラウザーには通知を送れません: {cause}";
    }
}

remedies! {
    /// A remedy for a [`BrowserProblem`].
    BrowserRemedy {
        GetPage =>
            "install a package, or build the page with the program",
            "パッケージをインストールするか、ページを含めてビルドしてください";
        GetSite =>
            "install a package, or build them from the source",
            "パッケージをインストールするか、ソースからビルドしてください";
        MoveWeb =>
            "choose another address for browsers (web.listen)",
            "ブラウザー用に別のアドレスを指定してください（web.listen）";
        CheckCertificate =>
            "web.certificate and web.key name PEM files that belong together, and that this user can read",
            "web.certificate と web.key には、対になっていてこのユーザーが読める PEM ファイルを指定してください";
        SkipWords =>
            "let in the first browser that uses the code",
            "最初にコードを使ったブラウザーをそのまま許可してください";
        ListBrowsers => "see which are signed in", "サインイン中のブラウザーを確認してください";
        MakeNewCode => "make a new code on the computer", "パソコンで新しいコードを作ってください";
    }
}
