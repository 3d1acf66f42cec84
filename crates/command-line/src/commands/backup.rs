//! `kukuri backup` and `kukuri restore`.
//!
//! Owns the questions: whether a file may be replaced, and which devices are lost. Must never remove a
//! device that nobody has named.

pub(super) mod automatic;
pub(super) mod unused;

use std::{collections::BTreeSet, path::Path, sync::Arc};

use kukuri_application::{
    backup::{self, ArchiveReader, Replace, Restore},
    catalogue::problems::BackupProblem,
    views::{BackupView, EarlierDeviceView, Loss},
};
use kukuri_domain::{encoding::is_word, words};
use kukuri_node::{Code, Failure, home::in_home_folder, platform::SystemClock};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes, take_standard_input},
    console::{Console, aside, escape_json},
    failure::nothing_changed,
    input,
    language::{self, say},
    render,
    stopping::StopGuard,
    text,
};
use kukuri_wiring::{
    Access, Need, Place, Reason,
    archive::{BackupInput, BackupOutput, auto_backups},
    user_file,
};
use serde_json::json;

use super::{devices::ask_loss, progress::watched};
use crate::{
    access::{hold, log_beside, place_of},
    args::{BackupArgs, ProfileArgs, RestoreArgs},
    person::passphrase_from,
};

/// How often the user is asked which devices are lost.
const ATTEMPTS_MAX: usize = 5;

/// `kukuri backup`
pub async fn backup(args: &ProfileArgs, options: &BackupArgs) -> Result<(), Failure> {
    let place = place_of(args)?;
    log_beside(args, &place)?;
    let console = Console::of_process(args.json);
    if let Some(file) = &options.check {
        let archive = open(console, file, options.passphrase_file.as_deref())?;
        return Box::pin(check(place, console, archive)).await;
    }
    if options.no_reminders {
        auto_backups(&place).decline()?;
        return console.answer(&json!({ "reminders": false }), |_| {
            say!(
                "kukuri no longer warns of a missing backup. Without one, the keys on this device are lost with it",
                "バックアップがなくても警告しないようにしました。バックアップがないと、このデバイスをなくしたときに鍵も失われます"
            )
        });
    }
    let file = match (&options.auto, &options.file) {
        (Some(_), _) if options.undo => return automatic::switch_off(&place, console).await,
        (Some(None), _) => {
            let message = words!("--auto needs a folder", "--auto にはフォルダーが必要です");
            return Err(Failure::new(Code::Usage, message).hint(
                "name one: kukuri backup --auto FOLDER; to stop the daily backups, add --undo",
                "kukuri backup --auto FOLDER のように指定してください。毎日のバックアップをやめるには --undo を付けます",
            ));
        }
        (Some(Some(folder)), _) => {
            let passphrase_file = options.passphrase_file.as_deref();
            return Box::pin(automatic::switch_on(
                &place,
                console,
                folder,
                passphrase_file,
            ))
            .await;
        }
        (None, file) => file.as_deref().expect("the arguments have one of the four"),
    };
    let file = in_home_folder(user_file::dash_as_output(file));
    let is_stream = user_file::is_stream(&file);
    let is_output = user_file::is_standard_output(&file);
    let may_replace = options.yes || may_replace(&file).await?;
    let source = passphrase_from(
        console,
        options.passphrase_file.as_deref(),
        &file,
        Reason::Backup,
    );
    let archive = Box::new(BackupOutput::new(&place.home, file, may_replace, source));
    let profile = Arc::new(place);
    let clock = Arc::new(SystemClock::start());
    let chosen = backup::Options {
        all_files: options.all_files,
        allow_fewer_files: options.allow_fewer_files,
    };
    let made = watched(console, &StopGuard::watch()?, async |progress| {
        backup::make(profile, archive, chosen, clock, progress).await
    })
    .await?;
    let words = |made: &BackupView| {
        let mut lines = vec![if is_stream {
            say!(
                "the backup went to {file}; kukuri cannot read it back from there",
                "バックアップを {file} に送りました。ここからは読み返して確かめることができません",
                file = text::one_line(&made.file)
            )
        } else {
            render::backup(made)
        }];
        lines.extend(render::backup_files(made.files.as_ref()));
        lines.join("\n")
    };
    // Standard output may hold the backup, and then nothing else.
    match (is_output, console.is_json) {
        (true, true) => aside(&escape_json(&json!(made).to_string())),
        (true, false) => aside(&words(&made)),
        (false, _) => console.answer(&made, words)?,
    }
    if let Some(warning) = render::missing_keys(&made.missing_keys) {
        console.remark(&warning);
    }
    if !options.all_files && made.files.is_some_and(|files| files.left_out.count > 0) {
        console.remark(&say!(
            "To have the other files in it too, add --all-files.",
            "ほかのファイルも入れるには --all-files を付けてください。"
        ));
    }
    console.remark(&say!(
        "Keep it on another disk, and keep its passphrase: without it nobody can open the file.",
        "別のディスクに置き、パスフレーズも保管してください。これがないと誰もファイルを開けません。"
    ));
    Ok(())
}

/// `kukuri backup --check`
async fn check(
    place: Place,
    console: Console,
    archive: Box<dyn ArchiveReader>,
) -> Result<(), Failure> {
    let clock = Arc::new(SystemClock::start());
    let opened = watched(console, &StopGuard::watch()?, async |progress| {
        backup::check(Arc::new(place), archive, clock, progress).await
    })
    .await?;
    console.answer(&opened, |opened| {
        console.render(opened.author.pubkey).backup_checked(opened)
    })
}

/// Opens the backup that the user has named: a file, a folder, or `-` for standard input.
pub(super) fn open(
    console: Console,
    file: &Path,
    passphrase_file: Option<&Path>,
) -> Result<Box<dyn ArchiveReader>, Failure> {
    let file = in_home_folder(file);
    let input = if file == Path::new("-") {
        let stream = take_standard_input().map_err(|error| {
            Failure::new(
                Code::Usage,
                input::unreadable(&input::standard_input(), &error),
            )
        })?;
        BackupInput::from_stream(&input::standard_input().en, stream)?
    } else {
        BackupInput::open(&file)?
    };
    let source = passphrase_from(console, passphrase_file, &file, Reason::Backup);
    Ok(input.with_passphrase(source))
}

/// Whether the user lets go of a file that is there; there is nothing to ask about a new one.
async fn may_replace(file: &Path) -> Result<bool, Failure> {
    if !user_file::is_occupied(file) {
        return Ok(false);
    }
    if !has_terminal() {
        let file = file.display().to_string();
        return Err(BackupProblem::BackupExists { file }.into());
    }
    let question = say!(
        "{file} already exists. Replace it? [y/N] ",
        "{file} はもうあります。置き換えますか? [y/N] ",
        file = file.display()
    );
    if is_yes(&ask(question).await?) {
        Ok(true)
    } else {
        Err(Failure::new(
            Code::NotConfirmed,
            words!("the file was not replaced", "ファイルは置き換えていません"),
        )
        .detail(nothing_changed()))
    }
}

/// `kukuri restore`
pub async fn restore(args: &ProfileArgs, options: &RestoreArgs) -> Result<(), Failure> {
    let place = place_of(args)?;
    let console = Console::of_process(args.json);
    let file = in_home_folder(&options.file);
    // Before anything is made for the profile.
    let checked = backup::check_restorable(&place, Replace::Never).await;
    unused::or_set_aside(&place, checked).await?;
    let archive = open(console, &file, options.passphrase_file.as_deref())?;
    let lock = hold(args, &place).await?;
    let profile = Arc::new(place);
    let clock = Arc::new(SystemClock::start());
    let restore = watched(console, &StopGuard::watch()?, async |progress| {
        Restore::open(profile, Replace::Never, archive, clock, progress).await
    })
    .await?;
    let devices = restore.devices().await?;
    let lost = lost(&options.lost, &devices, console).await?;
    let loss = if lost.is_empty() {
        Loss::default()
    } else {
        ask_loss(
            options.wiped,
            options.no_owner_keys.then_some(false),
            has_terminal(),
        )
        .await?
    };
    let restored = restore.finish(&lost, loss).await?;
    if file.is_dir() {
        console.remark(&say!(
            "the newest backup that opens is {file}",
            "開ける最新のバックアップは {file} でした",
            file = text::one_line(&restored.file)
        ));
    }
    console.answer(&restored, |restored| {
        console.render(restored.author.pubkey).restored(restored)
    })?;
    if options.lost.is_empty() && lost.is_empty() && !devices.is_empty() {
        console.remark(&render::still_reading(&devices));
    }
    // Without a private topic there is no device to remove, and so no checklist that says it.
    let means_all = |word: &String| is_word(word, "all");
    if devices.is_empty() && options.lost.iter().any(means_all) && !options.wiped {
        console.remark(&render::after_theft());
    }
    console.remark(&say!(
        "automatic backups are off on this device; switch them on: kukuri backup --auto FOLDER",
        "このデバイスでは自動バックアップがオフです。オンにするには: kukuri backup --auto FOLDER"
    ));
    drop(lock);
    if let Err(failure) = name_mailboxes(args, console).await {
        // The profile is restored all the same, and `status` names them.
        tracing::warn!(why = %failure.in_one_line(), "failed to list the restored mailboxes");
    }
    Ok(())
}

/// Names the relays that the next node of a restored profile will contact.
async fn name_mailboxes(args: &ProfileArgs, console: Console) -> Result<(), Failure> {
    // The log has been started.
    let place = place_of(args)?;
    let access = Box::pin(Access::open(&place, Need::Read, &|_, _| Ok(()))).await?;
    let topics = access.client().topics().await;
    access.close().await?;
    for line in topics?.iter().filter_map(render::mailbox::restored) {
        console.remark(&line);
    }
    Ok(())
}

/// The devices that are to be removed: those that the command names, or those that somebody names who is
/// asked.
async fn lost(
    named: &[String],
    devices: &[EarlierDeviceView],
    console: Console,
) -> Result<Vec<EarlierDeviceView>, Failure> {
    if !named.is_empty() {
        return chosen(named, devices);
    }
    if devices.is_empty() || !has_terminal() {
        return Ok(Vec::new());
    }
    console.remark(&render::earlier_devices(devices));
    for _ in 0..ATTEMPTS_MAX {
        let question = say!(
            "Which of them are lost? They are removed for ever. Type their names or digits, 'all' or 'none': ",
            "なくしたのはどれですか? 永久に外されます。名前か桁、all、なければ none を入力: "
        );
        let answer = ask(question).await?;
        let words: Vec<String> = answer
            .split([' ', ','])
            .filter(|word| !word.is_empty())
            .map(str::to_owned)
            .collect();
        // A hasty Enter would leave a stolen device in.
        if words.is_empty() {
            continue;
        }
        match chosen(&words, devices) {
            Ok(lost) => return Ok(lost),
            Err(failure) => console.remark(&language::chosen(failure.heading())),
        }
    }
    let failure = Failure::new(
        Code::NotConfirmed,
        words!("nothing was restored", "何も復元していません"),
    );
    Err(failure.hint(
        "name the lost devices with --lost, or add --lost none",
        "なくしたデバイスを --lost で指定するか、--lost none を付けてください",
    ))
}

/// The devices that somebody names, by name or by digits of either key.
fn chosen(
    words: &[String],
    devices: &[EarlierDeviceView],
) -> Result<Vec<EarlierDeviceView>, Failure> {
    let mut chosen = BTreeSet::new();
    for word in words {
        let digits = word.trim().to_lowercase();
        let is_meant = |device: &EarlierDeviceView| {
            let keys = [device.peer_id.to_string(), device.device.to_string()];
            let name = device.name.as_deref().map(str::to_lowercase);
            digits == "all"
                || name.as_ref() == Some(&digits)
                || (digits.len() >= 8 && keys.iter().any(|key| key.starts_with(&digits)))
        };
        let meant = (0..devices.len()).filter(|at| is_meant(&devices[*at]));
        let meant: Vec<usize> = meant.collect();
        if meant.is_empty() && digits != "none" && digits != "all" {
            let known = devices.iter().map(|device| device.peer_id.short());
            let known: Vec<String> = known.collect();
            let word = text::one_line(word);
            let message = words!(
                "'{word}' is none of your earlier devices",
                "以前のデバイスに '{word}' はありません"
            );
            return Err(Failure::new(Code::NotFound, message)
                .detail(say!(
                    "they are: {devices}",
                    "以前のデバイス: {devices}",
                    devices = known.join(", ")
                ))
                .hint(
                    "give its name, or at least the first 8 digits that are shown",
                    "名前か、表示された ID の最初の 8 桁以上を指定してください",
                ));
        }
        if meant.len() > 1 && digits != "all" {
            let message = words!(
                "'{digits}' matches more than one device",
                "'{digits}' は複数のデバイスに当てはまります"
            );
            return Err(Failure::new(Code::Ambiguous, message)
                .hint("give more digits", "もっと多くの桁を指定してください"));
        }
        chosen.extend(meant);
    }
    Ok(chosen.into_iter().map(|at| devices[at].clone()).collect())
}

#[cfg(test)]
mod tests {
    use kukuri_domain::{DeviceId, PeerId};

    use super::*;

    #[test]
    fn a_lost_device_is_named_by_its_name_or_digits() {
        let device = |byte| EarlierDeviceView {
            peer_id: PeerId([byte; 32]),
            device: DeviceId([byte + 1; 32]),
            name: (byte == 0x4a).then(|| "My Phone".to_owned()),
            made_backup: false,
            topics: Vec::new(),
        };
        let devices = [device(0x3f), device(0x4a)];
        let check = |words: &[&str], expected: &[u8]| {
            let words: Vec<String> = words.iter().map(|word| (*word).to_owned()).collect();
            let expected = expected.iter().map(|byte| device(*byte)).collect();
            assert_eq!(chosen(&words, &devices), Ok(expected), "{words:?}");
        };
        check(&[], &[]);
        check(&["none"], &[]);
        check(&["all"], &[0x3f, 0x4a]);
        check(&["3F3F3F3F"], &[0x3f]);
        check(&["my phone"], &[0x4a]);
        check(&["4a4a4a4a", "404040404040"], &[0x3f, 0x4a]);
        for wrong in ["3f", "00000000", "x"] {
            let failure = chosen(&[wrong.to_owned()], &devices).expect_err("it names none");
            assert_eq!(failure.code, Code::NotFound);
        }
    }
}
