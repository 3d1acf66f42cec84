//! The errors of the node itself, with their remedies: it does not run, or its network or its control socket fails.
//!
//! The parent module explains the form of a row.

problems! {
    /// A problem with the node, its network or its control socket.
    NodeProblem {
        NoNode => NoNode,
            "no node is running for this profile",
            "このプロファイルのノードは動いていません",
            remedy = NodeRemedy::StartNode;
        Stopping => Closed, "the node is stopping", "ノードは停止しているところです";
        NodeGone => Closed,
            "the node has stopped",
            "ノードが止まりました",
            remedy = NodeRemedy::RestartNode;
        Interrupted => Interrupted, "interrupted", "中断されました";
        Defect { cause: String } => Unexpected, "{cause}", "予期しない問題が起きました: {cause}";

        PortTaken { port: u16 } => PortTaken,
            "UDP port {port} is in use",
            "UDP ポート {port} はほかで使われています",
            remedy = NodeRemedy::FreePort;
        NetworkFailed => Network, "the network failed", "ネットワークが使えません";
        ExchangeFailed { cause: String } => Network, "{cause}", "ピアと通信できませんでした: {cause}";
        MetricsNotServed { address: String, cause: String } => Network,
            "metrics cannot be served at {address}: {cause}",
            "{address} でメトリクスを公開できません: {cause}",
            remedy = NodeRemedy::MoveMetrics;

        ProfileInUse { profile: String, holder: String } => InUse,
            "profile \"{profile}\" is in use by {holder}",
            "プロファイル「{profile}」はほかのプロセスが使っています: {holder}",
            remedy = NodeRemedy::CloseOtherProgram;
        NodeSilent { waited_s: u64 } => InUse,
            "the node's control socket exists but did not reply within {waited_s} s",
            "ノードの制御ソケットはありますが、{waited_s} 秒以内に応答しませんでした",
            remedy = NodeRemedy::CloseOtherProgram;
        ForeignSocket { socket: String, cause: String } => InUse,
            "the control socket {socket} belongs to another program: {cause}",
            "制御ソケット {socket} は別のプログラムのものです: {cause}",
            remedy = NodeRemedy::CloseOtherProgram;
        OtherProtocol { found: u32, known: u32 } => InUse,
            "the running node speaks protocol {found}, this program {known}",
            "動いているノードのプロトコルは {found} ですが、このプログラムは {known} です",
            remedy = NodeRemedy::MatchVersionOrStop;
        NodeRefused { cause: String } => InUse,
            "the running node refused: {cause}",
            "動いているノードに拒否されました: {cause}",
            remedy = NodeRemedy::CloseOtherProgram;
        SocketNotMade { socket: String, cause: String } => Database,
            "the control socket {socket} cannot be made: {cause}",
            "制御ソケット {socket} を作れません: {cause}",
            remedy = NodeRemedy::ClearSocketPath;
        NoProfileInHello => Protocol,
            "it does not name its profile",
            "相手がプロファイルの名前を返しません";
        UnendedLine => Protocol, "it sent a line without an end", "相手が終わりのない行を送りました";
        NotControlProtocol => Protocol,
            "it does not speak the control protocol",
            "相手は制御プロトコルに対応していません";
        UnexpectedAnswer { cause: String } => Protocol,
            "the answer does not fit: {cause}",
            "ノードの応答の形式が違います: {cause}",
            remedy = NodeRemedy::MatchVersion;
        InvalidRequest { cause: String } => Request,
            "{cause}",
            "ノードへの要求が正しくありません: {cause}";
        NoHello => Request,
            "the first request must be hello",
            "最初の要求は hello でなければなりません";
        TooManyClients { limit: usize } => Busy,
            "{limit} clients are connected",
            "ノードにはすでに {limit} 個のクライアントが接続しています",
            remedy = NodeRemedy::EndClient;
        TooManySubscriptions { limit: usize } => Busy,
            "{limit} subscriptions are the most for one client",
            "一つのクライアントが購読できるのは {limit} 件までです";
    }
}

remedies! {
    /// A remedy that concerns the node.
    NodeRemedy {
        StartNode => "start one", "起動してください";
        RestartNode => "start it again", "起動し直してください";
        RunChecks => "see what is wrong", "原因を調べてください";
        FreePort =>
            "close the program that uses it, or choose another port in network.bind (KUKURI_NETWORK__BIND=0.0.0.0:PORT)",
            "使っているプログラムを終えるか、network.bind（KUKURI_NETWORK__BIND=0.0.0.0:PORT）で別のポートを選んでください";
        MoveMetrics =>
            "choose another address for metrics.addr, or leave it out",
            "metrics.addr に別のアドレスを設定するか、設定を外してください";
        CloseOtherProgram => "close that program", "そのプログラムを終了してください";
        UseNewerVersion => "use the newer version of kukuri", "新しいバージョンの kukuri を使ってください";
        MatchVersion =>
            "use the same version of kukuri for both", "両方に同じバージョンの kukuri を使ってください";
        MatchVersionOrStop =>
            "use the same version of kukuri for both, or stop that one first",
            "両方に同じバージョンの kukuri を使うか、先に動いている方を止めてください";
        RestartAfterUpgrade =>
            "restart the node, which runs an older version of kukuri",
            "動いているノードは古いバージョンの kukuri です。ノードを再起動してください";
        ClearSocketPath =>
            "make the profile's folder writable, and move away any other file at the socket's path",
            "プロファイルのフォルダーを書き込めるようにし、ソケットの場所に別のファイルがあれば移してください";
        EndClient => "end one of them", "どれか一つの接続を終えてください";
    }
}
