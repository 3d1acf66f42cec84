//! `kukuri topic`, as types: joining and leaving, and who belongs to private topics.
//!
//! Must never take a ticket as an argument: other programs can read those.

use std::path::PathBuf;

use clap::{Args, Subcommand};

use super::{
    entries::ttl_ms,
    files::{PhotoArgs, TOPIC_PHOTO_EXAMPLES},
};

/// `kukuri topic`
#[derive(Debug, Subcommand)]
pub enum TopicCommand {
    /// List the topics that you have joined
    List {
        /// List the private topics that you have left, and whether their owner keys are here
        #[arg(long)]
        left: bool,
        /// Also list the private topics that you have left
        #[arg(long, conflicts_with = "left")]
        all: bool,
    },
    /// Show one of your topics
    Show {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// Print the values that a program with the standard topic tracker needs to join
        #[arg(long)]
        tracker: bool,
    },
    /// Join a topic; you stay a member until you leave it
    Join {
        /// Name of the topic, with or without #
        topic: String,
        /// Join the public topic of this name, also if the name is or was private here, or has an @
        #[arg(long)]
        public: bool,
    },
    /// Leave a topic; you can still read its posts
    #[command(after_help = LEAVE_EXAMPLES)]
    Leave {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// Do not ask whether to leave a private topic
        #[arg(long)]
        yes: bool,
    },
    /// Delete the posts and keys of a topic that you are not in from this device
    #[command(after_help = ERASE_EXAMPLES)]
    Erase {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// Do not ask whether to erase the topic
        #[arg(long)]
        yes: bool,
    },
    /// Give a private topic another name, for you alone
    #[command(after_help = RENAME_EXAMPLES)]
    Rename {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// Its new name
        name: String,
    },
    /// Set or remove the photo of a private topic
    #[command(after_help = TOPIC_PHOTO_EXAMPLES)]
    Photo {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// Which picture.
        #[command(flatten)]
        photo: PhotoArgs,
    },
    /// Make a private topic: only people with a ticket of yours can find it, read it and post in it
    #[command(after_help = CREATE_EXAMPLES)]
    Create {
        /// Name of the topic, with or without #
        name: String,
        /// Only invited people can join
        #[arg(long)]
        private: bool,
        /// Invite everybody who is in this topic
        #[arg(long, value_name = "TOPIC")]
        from: Option<String>,
        /// Do not invite this person; may be given several times
        #[arg(long, value_name = "PERSON", requires = "from")]
        without: Vec<String>,
        /// Your own name for the topic; by default its name, with a number if you have another of that name
        #[arg(long = "as", value_name = "NAME")]
        local_name: Option<String>,
    },
    /// Print a ticket with which somebody can join a private topic
    #[command(after_help = INVITE_EXAMPLES)]
    Invite(InviteArgs),
    /// Join a private topic with a ticket
    #[command(after_help = ACCEPT_EXAMPLES)]
    Accept(AcceptArgs),
    /// List the open invites of a private topic, or close them
    #[command(
        after_help = INVITES_EXAMPLES,
        args_conflicts_with_subcommands = true,
        subcommand_negates_reqs = true
    )]
    Invites {
        /// Name of the topic, or id: and the beginning of its id
        #[arg(required = true)]
        topic: Option<String>,
        /// Also list the invites that are used up, ended or closed
        #[arg(long)]
        all: bool,
        /// What to do instead.
        #[command(subcommand)]
        command: Option<InvitesCommand>,
    },
    /// List the members of a private topic with their devices
    #[command(after_help = MEMBERS_EXAMPLES)]
    Members {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
    },
    /// Remove somebody from a private topic, and give the others a new secret
    #[command(after_help = REMOVE_EXAMPLES)]
    Remove(RemoveArgs),
    /// Decide who may invite and remove people in a private topic
    #[command(subcommand, after_help = ADMIN_EXAMPLES)]
    Admin(AdminCommand),
    /// Move the owner key of a private topic to a file or back, or join again with it
    #[command(after_help = OWNER_EXAMPLES)]
    Owner(OwnerArgs),
    /// Give a private topic a new secret
    #[command(after_help = ROTATE_EXAMPLES)]
    Rotate {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
    },
    /// Show the log of a private topic: who joined, was removed or became an admin
    #[command(after_help = LOG_EXAMPLES)]
    Log {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
    },
}

/// `kukuri topic invites`
#[derive(Debug, Subcommand)]
pub enum InvitesCommand {
    /// Close an invite, so that nobody else can join by it
    Revoke {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// At least the first 8 digits of its id, or 'all'
        invite: String,
    },
}

/// `kukuri topic admin`
#[derive(Debug, Subcommand)]
pub enum AdminCommand {
    /// Let a member invite and remove people
    Add {
        /// Name of the topic, or id: and the beginning of its id
        topic: String,
        /// A name that only one author has, at least the first 8 digits of the key, or npub1...
        person: String,
    },
}

/// What `kukuri topic invite` takes.
#[derive(Debug, Args)]
pub struct InviteArgs {
    /// Name of the topic, or id: and the beginning of its id
    pub topic: String,
    /// The ticket is for one person
    #[arg(long)]
    pub once: bool,
    /// The ticket ends after this time: 90s, 15m, 12h or 30d; 'never' for no end
    #[arg(long, value_name = "TIME", default_value = "7d", value_parser = end_ms)]
    pub expires: End,
    /// A note for 'kukuri topic invites', such as whom it is for; only your devices see it
    #[arg(long, value_name = "TEXT")]
    pub label: Option<String>,
    /// Also show the ticket as a QR code, on standard error
    #[arg(long)]
    pub qr: bool,
    /// Write the ticket into this new file, which only you can read
    #[arg(long, value_name = "FILE")]
    pub out: Option<PathBuf>,
}

/// What `kukuri topic accept` takes.
#[derive(Debug, Args)]
pub struct AcceptArgs {
    /// File with the ticket; - is standard input; without it, kukuri asks on the terminal
    pub from: Option<PathBuf>,
    /// Join by a request in your inbox: at least the first 8 digits of its id
    #[arg(long, value_name = "ID", conflicts_with = "from")]
    pub request: Option<String>,
    /// Your own name for the topic; by default its name, with a number if you have another of that name
    #[arg(long = "as", value_name = "NAME")]
    pub local_name: Option<String>,
    /// Do not ask whether to join
    #[arg(long)]
    pub yes: bool,
    /// Seconds to wait for a member who lets you in
    #[arg(long, value_name = "SECS", default_value_t = 60)]
    pub wait: u64,
}

/// What `kukuri topic owner` takes.
#[derive(Debug, Args)]
pub struct OwnerArgs {
    /// Name of the topic, or id: and the beginning of its id
    pub topic: String,
    /// Move the owner key into this new file, which only you can read
    #[arg(
        long,
        value_name = "FILE",
        required_unless_present_any = ["from", "returns"],
        conflicts_with = "from"
    )]
    pub to: Option<PathBuf>,
    /// Also leave the key on this device
    #[arg(long, requires = "to")]
    pub copy: bool,
    /// Bring the owner key from this file to this device
    #[arg(long, value_name = "FILE")]
    pub from: Option<PathBuf>,
    /// Join again with the owner key on this device, and remove your earlier member keys
    #[arg(long = "return", conflicts_with_all = ["to", "from", "copy"])]
    pub returns: bool,
}

/// What `kukuri topic remove` takes.
#[derive(Debug, Args)]
pub struct RemoveArgs {
    /// Name of the topic, or id: and the beginning of its id
    pub topic: String,
    /// A name that only one author has, at least the first 8 digits of the key, or npub1...
    pub person: String,
    /// Also undo what they did as an admin after this line of 'kukuri topic log': at least 8 digits
    #[arg(long, value_name = "ID")]
    pub since: Option<String>,
    /// Do not ask whether to remove them
    #[arg(long)]
    pub yes: bool,
}

/// After how many milliseconds a ticket ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct End(pub Option<u64>);

fn end_ms(text: &str) -> Result<End, String> {
    match text {
        "never" => Ok(End(None)),
        text => ttl_ms(text)
            .map(|ms| End(Some(ms)))
            .map_err(|error| format!("{error}, or never")),
    }
}

pub(super) const TOPIC_EXAMPLES: &str = "\
Examples:
  kukuri topic join lobby
  kukuri topic list
  kukuri topic show lobby --tracker
  kukuri topic leave lobby
  kukuri topic create family --private
  kukuri topic members family";

const LEAVE_EXAMPLES: &str = "\
You leave on all your devices, and nothing is deleted: 'kukuri read' still shows the posts, and an
owner key stays. To come back to a private topic you need a new ticket, or its owner key.

Examples:
  kukuri topic create family --private
  kukuri topic leave family --yes
  kukuri topic list --all
  kukuri read family";

const ERASE_EXAMPLES: &str = "\
It deletes the posts, the log and the keys, also an owner key, and cannot be undone. Nobody is told,
and your other devices keep their copies. Leave the topic first.

Examples:
  kukuri topic create club --private
  kukuri topic leave club --yes
  kukuri topic erase club --yes";

const RENAME_EXAMPLES: &str = "\
Your other devices get the new name. The other members keep theirs, and tickets carry the name that
the founder gave.

Examples:
  kukuri topic create club --private
  kukuri topic rename club choir";

const CREATE_EXAMPLES: &str = "\
You own the topic. Only members can find it, read it and post in it. A member can copy what they
read, and their database is not encrypted.

With --from, everybody in the other topic gets a request: all its members, or in a public topic those who
wrote there lately or are connected. Use it if you lost the owner key, or if somebody stole it.

Examples:
  kukuri topic create family --private
  kukuri topic create family2 --from family
  kukuri topic invite family
  kukuri join family";

const INVITE_EXAMPLES: &str = "\
Anybody who sees the ticket can join, so send it only to the person whom you invite. Read the five
words to each other: if they are the same on both sides, nobody has exchanged the ticket. One member
must be online when somebody joins.

Examples:
  kukuri topic create family --private
  kukuri topic invite family
  kukuri topic invite family --once --expires 2h
  kukuri topic invite family --once --label 'for Oma'
  kukuri topic invite family --out ticket.txt
  kukuri topic invite family --json";

const ACCEPT_EXAMPLES: &str = "\
kukuri shows the topic, who invites you and five words, and asks before it joins. If no member is
online, your node asks again whenever it runs.

Examples:
  kukuri topic accept family.ticket
  kukuri topic accept family.ticket --as in-laws
  cat family.ticket | kukuri topic accept --yes -
  kukuri topic accept --request 3f3f3f3f";

const INVITES_EXAMPLES: &str = "\
People who have joined by an invite stay members when you close it.

Examples:
  kukuri topic create family --private
  kukuri topic invite family
  kukuri topic invites family
  kukuri topic invites revoke family all
  kukuri topic invites family --all";

const MEMBERS_EXAMPLES: &str = "\
Examples:
  kukuri topic create family --private
  kukuri topic members family
  kukuri topic members family --json";

const REMOVE_EXAMPLES: &str = "\
They keep what they have read, and can read nothing new. kukuri also closes all open invites. Only
the owner can remove an admin.

Examples:
  kukuri topic remove team ken
  kukuri topic remove team 7e7e9c42 --yes";

const ADMIN_EXAMPLES: &str = "\
Only the owner can name admins, and only the owner can remove them.

Examples:
  kukuri topic admin add team ken";

const OWNER_EXAMPLES: &str = "\
The holder of the owner key decides for ever who is an admin of the topic, and who is not. Keep the
file away from your devices, so that a thief of one of them cannot take the topic. Give a copy to one
person whom you trust. To name or remove an admin, bring the key back.

Use --return after you left, or after you lost a device that had your member key. Once your node has
met another member, it closes all invites and removes your earlier member keys.

Examples:
  kukuri topic create family --private
  kukuri topic owner family --to owner.key
  kukuri topic owner family --from owner.key
  kukuri topic owner family --return";

const ROTATE_EXAMPLES: &str = "\
kukuri does this by itself each week, and when somebody is removed. Do it yourself if you think that
somebody has copied the secret.

Examples:
  kukuri topic create family --private
  kukuri topic rotate family";

const LOG_EXAMPLES: &str = "\
Each line is signed, and kukuri has checked it.

Examples:
  kukuri topic create family --private
  kukuri topic log family
  kukuri topic log family --json";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ticket_ends_when_it_is_said() {
        assert_eq!(end_ms("2h"), Ok(End(Some(7_200_000))));
        assert_eq!(end_ms("never"), Ok(End(None)));
        assert!(end_ms("soon").is_err_and(|error| error.ends_with("or never")));
    }
}
