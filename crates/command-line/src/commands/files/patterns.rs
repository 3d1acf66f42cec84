//! Notices `--attach *.jpg`, which the shell turns into one attachment and further arguments.
//!
//! Must never let the path of the second file be posted as the text.

use std::{ffi::OsString, path::Path};

use kukuri_domain::words;
use kukuri_node::{Code, Failure};
use kukuri_terminal::{language::say, text};

/// The arguments of this process that directly follow `--attach FILE` and name a file.
pub fn stray_files() -> Vec<String> {
    let args: Vec<OsString> = std::env::args_os().collect();
    let following = args.windows(3).filter(|args| args[0] == "--attach");
    let files = following.filter(|args| Path::new(&args[2]).is_file());
    let names = files.map(|args| args[2].to_string_lossy().into_owned());
    names.filter(|name| !name.starts_with('-')).collect()
}

/// The refusal of one of them.
pub fn refusal(file: &str) -> Failure {
    let file = text::one_line(file);
    let message = words!(
        "--attach takes one file, and '{file}' is another one",
        "--attach に指定できるファイルは一つですが、'{file}' も続いています"
    );
    Failure::new(Code::Usage, message)
    .detail(say!("nothing was sent", "何も送信していません"))
    .hint(
        "repeat the flag, and put a text before it: kukuri post TOPIC TEXT --attach FILE --attach FILE",
        "ファイルごとに --attach を付け、本文はその前に書いてください: kukuri post TOPIC TEXT --attach FILE --attach FILE",
    )
}
