//! `kukuri post`

use std::io::{self, IsTerminal as _, Read as _};

use kukuri_application::{catalogue::problems::PostRemedy, views::PostView};
use kukuri_domain::{
    TopicRef,
    encoding::{text_of, with_plain_line_ends},
    limits::EVENT_BYTES_MAX,
    words,
};
use kukuri_node::{Code, Failure};
use kukuri_terminal::{
    console::{self, Console},
    failure::is_late_clock,
    input,
    keyboard::END_OF_INPUT,
    language::say,
    references::post_ref,
};
use kukuri_wiring::Need;

use super::{
    files::{attaching, patterns},
    progress,
    sending::{self, Sending},
    with_client,
};
use crate::args::{PostArgs, ProfileArgs};

/// `kukuri post`
pub async fn post(args: &ProfileArgs, options: &PostArgs) -> Result<(), Failure> {
    let topic: TopicRef = options.topic.parse()?;
    if let Some(text) = &options.text
        && patterns::stray_files().contains(text)
    {
        return Err(patterns::refusal(text));
    }
    let reply_to = options.reply_to.as_deref().map(post_ref).transpose()?;
    let mut files = attaching::forms_of(&options.attach, options.with_location)?;
    let wait = sending::wait_of(options.delivery.wait, !files.is_empty());
    let text = match options.text.as_deref() {
        None if !files.is_empty() => String::new(),
        text => text_given(args, text)?,
    };
    with_client(args, Need::Node, async |access, console| {
        let client = access.client();
        if let Some(request) = client.request_named(&topic).await? {
            client.accept_request(request.id, None).await?;
        }
        let mut sending = Sending::begin(access, &topic, wait).await?;
        if options.delivery.require_receipt {
            sending.require_receipt(wait);
        }
        let reply_to = match reply_to {
            Some(answered) => Some(answered.found(client, &topic, None).await?.event.id()),
            None => None,
        };
        let bytes = attaching::inspect(client, console, &mut files).await?;
        sending.wait_for_other_clock().await;
        let posting = client.publish(&topic, &text, reply_to, files);
        let posted = progress::copying(console, bytes, posting).await;
        if options.text.as_deref().is_none_or(|text| text == "-") {
            show_refused_text(console, &text, &posted);
        }
        sending.finish_post(console, posted?).await
    })
    .await
}

/// The text of the command line, or that of standard input.
pub fn text_given(args: &ProfileArgs, text: Option<&str>) -> Result<String, Failure> {
    match text {
        Some(text) if text != "-" => Ok(text.to_owned()),
        asked => {
            let text = text_of_input()?;
            if asked.is_none() && !text.is_empty() {
                input::tell_of_unasked(text.len(), args.json);
            }
            Ok(text)
        }
    }
}

/// Prints a text from standard input that was refused because of the clock. No shell history has it.
fn show_refused_text(console: Console, text: &str, posted: &Result<PostView, Failure>) {
    if !text.is_empty() && posted.as_ref().is_err_and(is_late_clock) {
        console.remark(&say!("this was not sent:", "次の内容は送信していません:"));
        console.remark(&kukuri_terminal::text::lines(text).join("\n"));
    }
}

/// Bytes of standard input that are counted: input may have no end.
const COUNTED_MAX: u64 = 1 << 30;

fn too_long(bytes: u64) -> Failure {
    let (least, or_more) = if bytes < COUNTED_MAX {
        ("", "")
    } else {
        ("at least ", "以上")
    };
    let message = words!(
        "the message is too long: it has {least}{bytes} bytes, and the limit is {EVENT_BYTES_MAX}",
        "メッセージが {bytes} バイト{or_more}あります。上限は {EVENT_BYTES_MAX} バイトです"
    );
    Failure::new(Code::TooLong, message).remedy(PostRemedy::SplitPost)
}

/// The whole standard input, without the line's end.
pub fn text_of_input() -> Result<String, Failure> {
    if io::stdin().is_terminal() {
        console::aside(&say!(
            "type the text, then press {key}:",
            "本文を入力し、最後に {key} を押してください:",
            key = END_OF_INPUT
        ));
    }
    let failed = |error: io::Error| {
        Failure::new(
            Code::Unexpected,
            input::unreadable(&input::standard_input(), &error),
        )
    };
    let mut bytes = Vec::new();
    let mut input = io::stdin().lock();
    // UTF-16 has up to two bytes for each one of UTF-8, and a byte-order mark.
    let most = 2 * EVENT_BYTES_MAX as u64 + 2;
    let kept = (&mut input).take(most).read_to_end(&mut bytes);
    let kept = kept.map_err(failed)? as u64;
    // What is too long is counted, so that it is known how much there is to be split.
    let more = io::copy(&mut input.take(COUNTED_MAX - most), &mut io::sink()).map_err(failed)?;
    if more > 0 {
        return Err(too_long(kept + more));
    }
    let text = text_of(&bytes).map_err(input::not_text)?;
    if text.len() > EVENT_BYTES_MAX {
        return Err(too_long(text.len() as u64));
    }
    let text = with_plain_line_ends(&text);
    Ok(text.trim_end_matches('\n').to_owned())
}
