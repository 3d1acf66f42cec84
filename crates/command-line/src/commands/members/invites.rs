//! `kukuri topic invite` and `kukuri topic invites`
//!
//! Must never print a ticket anywhere but where it was asked for.

use kukuri_domain::{UnixMs, encoding::is_word, words};
use kukuri_node::{
    Failure,
    client::mailbox::{self, FLUSH_WITHIN},
};
use kukuri_terminal::{
    console::aside, heard::Heard, language::say, qr, references::parse_id, render,
};
use serde_json::json;

use super::{
    one_of,
    secrets::{new_file, write_new},
    with_topic,
};
use crate::{
    args::{InviteArgs, ProfileArgs},
    commands::waiting,
};

const YEAR_MS: u64 = 366 * 24 * 60 * 60_000;

/// `kukuri topic invite`
pub async fn invite(args: &ProfileArgs, options: &InviteArgs) -> Result<(), Failure> {
    let out = new_file(options.out.as_deref())?;
    with_topic(args, &options.topic, async |access, console, topic| {
        let client = access.client();
        let expires_at = options.expires.0.map(|ms| UnixMs(client.now().0 + ms));
        let label = options.label.as_deref();
        // An invite that lasts this long is kept for machines that are set up later.
        let is_lasting = options.expires.0.is_none_or(|ms| ms > YEAR_MS);
        let once = options.once || !options.many && !is_lasting;
        let made = client.invite_labelled(topic, once, expires_at, label).await?;
        if !once && !options.many {
            console.warn(&say!(
                "an invite of more than a year is for everybody who has it; add --many to say so, or --once for one person",
                "有効期間が 1 年を超える招待は、持っている人なら誰でも使えます。それでよければ --many を、一人だけにするには --once を付けてください"
            ));
        }
        // No member has to hear of a kept invite, but the newcomer looks for this device's head in the mailbox.
        let heard = if made.is_kept {
            let flushing = mailbox::flush(client, topic, FLUSH_WITHIN);
            let flushed = waiting::announced(console, waiting::for_servers(), flushing).await;
            if let Some(mailbox) = flushed.filter(|it| !mailbox::has_ready_relay(it)) {
                console.remark(&render::mailbox::not_deposited(&mailbox));
            }
            Heard::Unknown
        } else {
            waiting::heard(access, console, topic).await
        };
        console.remark(&heard.below(render::ticket_intro(&made, client.now())));
        if heard == Heard::NobodyToTell {
            console.remark(&say!(
                "Nobody else is in the topic yet, so one of your devices must run when they join.",
                "ほかのメンバーがまだいないので、相手が参加するときは自分のデバイスを動かしておいてください。"
            ));
        }
        if options.qr {
            aside(&qr::code(&made.ticket)?);
        }
        let mut form = waiting::with_heard(json!(made), &heard);
        form["label"] = json!(options.label);
        let Some(out) = out else {
            return console.answer(&form, |_| made.ticket.clone());
        };
        write_new(&out, &made.ticket)?;
        if let Some(fields) = form.as_object_mut() {
            fields.remove("ticket");
        }
        form["file"] = json!(out);
        console.answer(&form, |_| {
            say!("the invite is in {file}", "招待を {file} に書きました", file = out.display())
        })
    })
    .await
}

/// `kukuri topic invites`
pub async fn list(args: &ProfileArgs, topic: &str, all: bool) -> Result<(), Failure> {
    with_topic(args, topic, async |access, console, topic| {
        let client = access.client();
        let invites = client.list_invites(topic, all).await?;
        let mut render = console.render(client.author());
        let members = client.members(topic).await?;
        // Somebody who used an invite may have been removed since.
        let guests = invites.iter().flat_map(|invite| &invite.used_by);
        render.seen = render::Seen::of_namesakes(super::list_people(&members).chain(guests));
        let shown = json!({ "invites": invites });
        console.answer(&shown, |_| render.invites(&invites, client.now()))
    })
    .await
}

/// `kukuri topic invites revoke`
pub async fn revoke(args: &ProfileArgs, topic: &str, invite: &str) -> Result<(), Failure> {
    let invite = match invite {
        word if is_word(word, "all") => None,
        id => Some(parse_id(id)?),
    };
    with_topic(args, topic, async |access, console, topic| {
        let client = access.client();
        let open = client.invites(topic).await?;
        let meant = match invite {
            None => None,
            Some(id) => {
                let ids = open.iter().map(|invite| invite.id);
                Some(one_of(ids, id, words!("invite", "招待"))?)
            }
        };
        let revoked = client.revoke(topic, meant, None);
        waiting::announced(console, waiting::comparing_logs(), revoked).await?;
        let is_kept = open.iter().any(|it| it.is_kept && Some(it.id) == meant);
        let heard = if is_kept {
            mailbox::flush(client, topic, FLUSH_WITHIN).await;
            Heard::Unknown
        } else {
            waiting::heard(access, console, topic).await
        };
        let closed = meant.map_or(open.len(), |_| 1);
        let answer = waiting::with_heard(json!({ "closed": closed }), &heard);
        console.answer(&answer, |_| {
            heard.below(if heard.is_pending() {
                say!(
                    "closed on this device: {n}; members who have not heard of it still let people in",
                    "このデバイスで取り消した招待: {n}。まだ知らないメンバーは、引き続き参加を受け付けます",
                    n = closed
                )
            } else {
                say!(
                    "closed: {n}; nobody can join by them",
                    "取り消した招待: {n}。もう誰もそれで参加できません",
                    n = closed
                )
            })
        })
    })
    .await
}
