//! The files of `kukuri post`, before they are posted.
//!
//! Must never let the place where a file was taken leave without the user's consent.

use kukuri_application::{catalogue::problems::AttachmentProblem, ports::Cleaning};
use kukuri_domain::words;
use kukuri_node::{Client, Code, Failure, client::FileForm};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    console::Console,
    files,
    language::say,
    text,
};

use crate::args::{AttachArgs, AttachOption};

/// Gives each `--alt` and `--original` to the `--attach` before it.
pub fn forms_of(options: &AttachArgs, with_location: bool) -> Result<Vec<FileForm>, Failure> {
    let misplaced = |message| {
        Failure::new(Code::Usage, message).hint(
            "write the options after their file: --attach FILE --alt TEXT --original",
            "オプションはファイルの後に書いてください: --attach FILE --alt TEXT --original",
        )
    };
    let mut forms: Vec<FileForm> = Vec::new();
    for option in &options.0 {
        match (option, forms.last_mut()) {
            (AttachOption::File(path), _) => forms.push(FileForm {
                with_location,
                ..FileForm::new(files::path_for_node(path)?)
            }),
            (_, None) => {
                return Err(misplaced(words!(
                    "--alt or --original stands before the first --attach",
                    "最初の --attach より前に --alt か --original があります"
                )));
            }
            (AttachOption::Original, Some(form)) => form.original = true,
            (AttachOption::Alt(_), Some(FileForm { alt: Some(_), .. })) => {
                return Err(misplaced(words!(
                    "a file has --alt twice",
                    "一つのファイルに --alt が二回指定されています"
                )));
            }
            (AttachOption::Alt(alt), Some(form)) => form.alt = Some(alt.clone()),
        }
    }
    Ok(forms)
}

/// Says which pictures go as files, and asks before a location leaves. Returns the size of all files.
pub async fn inspect(
    client: &Client,
    console: Console,
    forms: &mut [FileForm],
) -> Result<u64, Failure> {
    let mut bytes = 0;
    for form in forms {
        let file = client.inspect_file(&form.path, false).await?;
        bytes += file.size;
        if let Some(why) = files::why_as_file(&file) {
            console.remark(&why);
        }
        if let Some(blanked) = files::location_blanked(form, &file) {
            console.remark(&blanked);
        }
        if files::reveals_location(form, &file) && !form.with_location {
            confirm_location(&text::one_line(&file.name), file.cleaning).await?;
            form.with_location = true;
        }
    }
    Ok(bytes)
}

/// Asks whether a file may leave with its location.
pub async fn allows_location(name: &str) -> Result<bool, Failure> {
    let question = say!(
        "{name} records where it was taken, and the recipients would see that. Send it with the location? [y/N] ",
        "{name} には撮影場所が記録されていて、送ると相手にも分かります。撮影場所ごと送りますか？ [y/N] ",
        name = name
    );
    Ok(is_yes(&ask(question).await?))
}

async fn confirm_location(name: &str, cleaning: Cleaning) -> Result<(), Failure> {
    if has_terminal() && allows_location(name).await? {
        return Ok(());
    }
    let name = name.to_owned();
    let refused = Failure::from(AttachmentProblem::LocationInFile { name });
    Err(match cleaning {
        Cleaning::None => refused.hint(
            "kukuri cannot remove the location from this file; add --with-location to send the location too",
            "このファイルの撮影場所は kukuri では取り除けません。撮影場所ごと送るなら --with-location を付けてください",
        ),
        _ => refused.hint(
            "leave out --original, or add --with-location to send the location too",
            "--original なしで送るか、撮影場所ごと送るなら --with-location を付けてください",
        ),
    })
}
