// Generated from the Rust code of kukuri-desktop; do not edit. To write it anew:
// KUKURI_TEST_WRITE=1 cargo test -p kukuri-window bindings

/** What this device may do in a private topic. */
export type Access = "admin" | "key_elsewhere" | "member" | "device_removed" | "out";

/** Why something was not done. */
export type AppError = {
  /** The public code, see docs/reference/errors.md. */
  code: string;
  /** The English message with its details, for the log and the clipboard. */
  message: string;
  /** What happened. */
  problem: Worded;
  /** A second sentence, such as that nothing was changed. */
  note: Words | null;
  /** The causes, in English. */
  details: Array<string>;
  /** What somebody at the page can do about it. */
  remedy: Worded | null;
};

/** Where the app stands. */
export type AppState =
  | {
    "stage": "blocked";
    /** What: the keyring is locked, the profile in use, the database damaged. */
    error: AppError;
    /** What can be done about the keys, if they are what is missing. */
    keys: KeyStep | null;
  }
  | {
    "stage": "first_start";
    /** Who was made, without a name yet. */
    author: AuthorView;
    /** Where the keys are. */
    key_store: KeyStore;
    /** Topics to begin with. */
    suggested: Array<TopicName>;
  }
  | {
    "stage": "ready";
    /** The node. */
    status: StatusView;
    /** The process that runs the node, if that is another one. */
    attached_to: number | null;
    /** The topic that was named when the program was started. The page joins it. */
    topic: TopicName | null;
  };

/** How an event reached this node. */
export type Arrival = "local" | "live" | "fetched";

/** The result of a drop, a paste or a choice. */
export type Attached = {
  /** The new files of the draft. */
  added: Array<DraftFile>;
  /** The files that cannot be sent. */
  refused: Array<RefusedFile>;
  /** The number of files for which the draft has no room. */
  left_out: number;
};

/** How an attempt of discovery ended. */
export type AttemptResult = "running" | "found" | "nothing" | "failed" | "timed_out" | "published" | "skipped";

/** One attempt of discovery. */
export type AttemptView = {
  /** By which path. */
  source: SourceKind;
  /** Which peer, where one is meant. */
  peer: PeerId | null;
  /** When it began. */
  started_at: string;
  /** Milliseconds from joining the topic to its begin. */
  started_after_ms: number;
  /** How long it took, once it ended. */
  took_ms: number | null;
  /** How it ended. */
  result: AttemptResult;
  /** Why, in English. */
  detail: string;
  /** The same as data. `None` while it goes on, and from a node of another version. */
  reason?: Reason;
  /** The reason in every language. `None` while the attempt runs, and in the form that `--json` prints. */
  words?: Words;
};

/** An author's public key (BIP-340, x only), the identity of a person. */
export type AuthorId = string;

/** An author, as others know them. JSON adds `npub`, the key in its form for people (NIP-19). */
export type AuthorView = {
  /** The public key. */
  pubkey: AuthorId;
  /** The public key in its form for people (NIP-19). */
  npub: string;
  /** The name that they gave themselves, where one is known. */
  name: string | null;
};

/** The state of automatic backups while they are switched on. */
export type AutoBackupView = {
  /** The folder into which this device writes them. */
  folder: string;
  /** When the newest one was made. */
  made_at: string | null;
  /** Whether the newest one is complete. Its attached files are written after the database. */
  is_complete: boolean;
  /** The number of days since the last backup, once it is a week or more. */
  overdue_days: number | null;
  /** Why the last attempt failed. */
  failure: Words | null;
  /** Whether the folder is on the profile's own disk, and so would be lost together with the profile. Absent if not. */
  is_on_profile_disk?: boolean;
  /** A neighbouring folder with this device's earlier backups, which have another passphrase. kukuri leaves it alone. */
  earlier_folder?: string;
};

/** The files of a profile, as a backup treats them. A file counts once, even if several topics have it. */
export type BackupFilesView = {
  /** The own and kept files in the backup. */
  included: FileTotal;
  /** The other files in the backup; absent if it has none. */
  others?: FileTotal;
  /** The other files that were on the device, and are not in the backup. */
  left_out: FileTotal;
  /** The own and kept files that the backup lacks, because they were not on the device, or damaged. */
  missing: FileTotal;
};

/** What has happened since a backup was made, and so is not in it. */
export type BackupLacks = {
  /** The private topics that the user has joined since. */
  topics: Array<TopicName>;
  /** The number of posts that have arrived since. Counting stops early, so there may be more. */
  posts: number;
  /** Always empty, and only kept for programs that read it. */
  first_newcomers: Array<TopicName>;
  /** Whether a device was added since. */
  has_new_device: boolean;
};

/** A backup that was written, and then read back to check it. */
export type BackupView = {
  /** Where it is. */
  file: string;
  /** How large it is. */
  file_bytes: number;
  /** When it was made: it has everything up to this time. */
  made_at: string;
  /** The user's keys for private topics that the backup lacks, because this device does not have them. */
  missing_keys: Array<MissingKeyView>;
  /** The counts of the attached files that it holds and lacks; absent if the profile has none. */
  files?: BackupFilesView;
};

/** What is known about backups of this profile. */
export type BackupsView = {
  /** The last one that was made here, or from which the profile came. */
  last: BackupView | null;
  /** A place for the next one. */
  suggested: string;
};

/** Where a page of posts ends. */
export type Before =
  | {
    "event": EventId
  }
  | {
    "time": UnixMs
  };

/** A request for a page of bookmarks. */
export type BookmarkQuery = {
  /** The most bookmarks to return, up to `PAGE_POSTS_MAX`. */
  limit: number;
  /** Only posts that were bookmarked before this time. */
  before: UnixMs | null;
};

/** A bookmarked post. */
export type BookmarkView = {
  /** In which topic, which may have been left. */
  topic: TopicName;
  /** The id of that topic. */
  topic_id: TopicId;
  /** The id of the post. */
  id: EventId;
  /** When it was bookmarked. */
  at: string;
  /** The post; `None` while this device does not have it. */
  post: PostView | null;
};

/** A notification as a browser shows it. */
export type BrowserNotice = {
  /** The heading. */
  title: string;
  /** The line below it. */
  body: string;
  /** A later notification with the same tag replaces this one. */
  tag: string;
  /** The topic of the post, or the one that carried the request. */
  topic_id: TopicId;
  /** The post to open; `None` for a request, which is in the inbox. */
  post: EventId | null;
};

/** A code that signs in one browser. It is a secret. */
export type BrowserOffer = {
  /** Its number, for the requests `web.offer` and `web.answer`. */
  id: number;
  /** The link, with the long code in its fragment. */
  url: string;
  /** The short code, to type at `address`. Empty if the code works from anywhere. */
  code: string;
  /** When the link and the short code expire. */
  expires_at: string;
  /** The link without the code. */
  address: string;
  /** SHA-256 of the certificate, if it is self-signed. */
  fingerprint: string | null;
  /** Whether only this machine reaches the address. */
  is_local: boolean;
  /** The machine's other addresses, at which the code works too. */
  other_addresses: Array<string>;
  /** Whether it works from anywhere. `address` is then the host of the app. */
  is_anywhere: boolean;
  /** Why it does not work from anywhere, although that was asked for and `web.app_url` is set. */
  why_not_anywhere: Words | null;
};

/** A browser's own session. */
export type BrowserSession = {
  /** The browser. */
  browser: BrowserView;
  /** The name of the node's device. */
  node_name: string | null;
  /** The key with which it subscribes to notifications, in base64url. */
  push_key: string;
  /** The node's version. */
  version: string;
  /** The origin of the app's host, if phones can use one. */
  app_url: string | null;
  /** The size above which a video should not pass the node's relays unasked. */
  relay_bytes_max: number | null;
};

/**
 * A browser that is signed in, or a signed-out one whose invites or changes to mailboxes are still in effect.
 *
 * Those are listed so that the user can undo what a thief did with a lost phone.
 */
export type BrowserView = {
  /** Its id. */
  id: string;
  /** The user's name for it. */
  name: string;
  /** What it calls itself. */
  agent: string;
  /** When it signed in. */
  signed_in_at: string;
  /** When it last made a request, to within minutes. */
  last_used_at: string;
  /** Whether its page is in the foreground now. */
  is_online: boolean;
  /** Whether it gets notifications while the page is closed. */
  has_push: boolean;
  /** The result of the last such notification. */
  last_push: PushOutcome | null;
  /** How many of the invites that it made are open, and can be closed here. */
  open_invites: number;
  /**
   * The topics in which an invite from this browser is open, but cannot be closed because this device has left them.
   * Absent if there is none.
   */
  open_in_left?: Array<TopicName>;
  /** Who has joined by its invites. */
  newcomers: Array<NewcomerView>;
  /** Its changes to mailboxes, by topic. Absent if there are none. */
  mailboxes?: Array<MailboxChangeView>;
  /** Whether its session has ended. It stays listed while it has open invites, `newcomers` or changes to mailboxes. */
  is_signed_out: boolean;
  /** Whether it reaches the node from anywhere, through the tunnel. */
  is_anywhere: boolean;
};

/** The signed-in browsers. */
export type BrowsersView = {
  /** Where the page is; `None` while the port is closed. */
  address: string | null;
  /** The browsers, oldest first. */
  browsers: Array<BrowserView>;
  /** The host of the app, if the settings let a code work from anywhere. */
  app_url: string | null;
  /** Whether the certificate is self-signed. A browser on the network warns of it, and then gets no notifications. */
  is_self_signed: boolean;
};

/** The people whom the user can approve on becoming the founder. */
export type CandidatesView = {
  /** Who. */
  people: Array<AuthorView>;
  /** Whether an earlier founder had approved them. Otherwise they are the people who have posted in the topic. */
  is_earlier_circle: boolean;
  /** The first hundred of those who have posted, each with a post to judge them by. Empty if `is_earlier_circle`. */
  writers: Array<WaitingView>;
  /**
   * Whether anybody else has written in the topic. If not, there is nobody to tell, and founding does not post the
   * new founder's link.
   */
  has_others: boolean;
};

/**
 * Something that has to be mended. Of several causes the first in this list is reported, because the later
 * ones may follow from it.
 */
export type Cause = "disk_full" | "read_only" | "database_damaged" | "old_program" | "database" | "disk_low" | "keyring_locked" | "keyring_slow" | "no_keyring" | "keys" | "profile_in_use" | "node_version" | "node" | "node_killed" | "port_taken" | "wrong_interface" | "clock_ahead" | "clock_behind" | "false_names" | "proxy" | "proxy_ignored" | "relay_certificate" | "no_internet" | "no_network" | "udp_blocked" | "dht" | "removed" | "invite_ended" | "invite_withdrawn" | "invite_used" | "not_in_topic" | "unknown_to_member" | "secret_needs_discovery" | "other_secret" | "no_secret_yet" | "no_log_yet" | "no_member_online" | "other_version" | "peer_elsewhere" | "relay_only" | "only_ipv6" | "relay_version" | "relay_refuses" | "relay_down" | "no_way_through" | "search_timed_out" | "no_address" | "name_or_clock" | "all_off" | "check_hangs" | "lost_device" | "web_closed" | "web_certificate" | "web_public_url" | "web_loopback" | "web_app" | "push_contact" | "push_failed" | "clock_off" | "dated_ahead" | "time_limit" | "pkarr_relay_down" | "multicast" | "relay_limits" | "clocks_differ" | "clock_of_member" | "nobody_with_secret" | "unanswered" | "members_offline" | "nobody_else";

/** The data that a screen should read again, after a change on any of the user's devices. */
export type Changed = "inbox" | "preferences" | "drafts" | "names" | "presence" | "photos" | "key_requests";

/** The subject of a check: something that a node needs. */
export type CheckName = "node" | "database" | "files" | "backups" | "keyring" | "clock" | "DHT" | "LAN" | "UDP" | "port" | "relay" | "pkarr_relay" | "members" | "private_topics" | "web" | "app";

/** The outcome of one check. */
export type CheckResult = "ok" | "warn" | "fails" | "skipped";

/** One check with its result. */
export type CheckView = {
  /** The subject of the check. */
  name: CheckName;
  /** How it ended. */
  result: CheckResult;
  /** What was found, or why the check was skipped, in English. */
  detail: string;
  /** How long it took. */
  took_ms: number;
  /** What was found, as data. `None` if a node of a newer version sent a finding that this program does not know. */
  finding?: Finding;
  /** The finding, briefly and in every language. `None` in the form that `--json` prints. */
  words?: Words;
};

/** What one private topic needs. */
export type ChecklistLine = {
  /** The topic. */
  topic: TopicName;
  /** Its id. */
  topic_id: TopicId;
  /** Whether machines join the topic by a shared secret. The cure `found_anew` then means changing that secret. */
  has_shared_secret?: boolean;
  /** The most urgent step for any removed device. */
  cure: Cure;
  /** The other members who have confirmed that they know of the removal: after a theft, with all their devices. */
  heard: Array<AuthorView>;
  /**
   * The members who have not confirmed the removal, and may still serve the device. After a theft, it has everybody
   * with such a device, also the user. For a wiped device, it is empty once the removal is 30 days old.
   */
  unheard: Array<AuthorView>;
  /**
   * Whether the line waits until the devices in the checklist's `unpaired` are paired again or removed. The user is
   * then in `unheard`.
   */
  awaits_own_devices?: boolean;
  /**
   * The people who have lost a device too, and whose thief may still be in the topic. The line waits for them, so
   * they are also in `unheard`.
   */
  robbed?: Array<AuthorView>;
  /** Whether nobody has answered for 30 days. The line stays open, but no longer causes a warning. */
  is_quiet: boolean;
  /** How this device replaces the stolen key by itself. If it is absent, the user has to follow the cure. */
  replacement?: Replacement;
  /**
   * The unrevoked invites that the thief may have read, if nothing else is left to do. The cure is then `keep_running`,
   * because older front ends know no cure for this.
   */
  open_invites?: OpenInvites;
  /**
   * The other people who came in during the 30 days before the theft was reported, or since. Any of them may be the
   * thief, so the line is open until they are removed or have the all-clear. If no other step is left, the cure is
   * `keep_running`.
   */
  newcomers?: Array<AuthorView>;
  /** The same people, each with the person who invited them. Only this device's own lines have it. */
  named?: Array<NamedMember>;
  /**
   * The code with which `topic.all_clear` declares all those newcomers genuine. Only this device's own lines have
   * it.
   */
  all_clear?: string;
  /** Whether the line is open and the topic has a mailbox, where a thief can fetch posts without meeting a member. */
  has_mailbox?: boolean;
  /**
   * Whether the topic was left in the 30 days before the theft was reported, perhaps by the thief. This device
   * cannot see who is in it, so the line is open until the user ends it.
   */
  is_left?: boolean;
  /** Whether `topic.end_line` can end the line: it waits only for devices or an admin, or its topic was left. */
  can_end?: boolean;
  /** Whether the user has ended the line, although the people in `unheard` had not confirmed the removal. */
  is_ended?: boolean;
};

/** The steps that are left until no removed device can read or come back. It covers only the topics of this device. */
export type ChecklistView = {
  /** The user's removed devices. Without any, this device has no lines of its own. */
  removed: Array<RemovedDeviceView>;
  /**
   * The devices that have access in the user's name, but do not sync with this one. The user should pair each again
   * or remove it. After a theft, it also has those that have lost their access since the report.
   */
  unpaired: Array<PeerId>;
  /** The device that has the checklist for a theft which was not reported here. This device then shows no tick. */
  reported_on?: PeerId;
  /** One line for each private topic that a removed device may know. */
  lines: Array<ChecklistLine>;
  /** The senders of unanswered requests, such as for a direct message, that a stolen device could still accept. */
  open_requests: Array<AuthorId>;
  /** The direct messages that were begun anew after a theft, and that the other person has yet to accept. */
  renewed_talks?: Array<RenewedTalkView>;
  /** The open lines of paired devices, for topics that only they know. */
  elsewhere: Array<PairedLinesView>;
  /** The devices that another person has removed from one topic, but that still have access to another. */
  still_in: Array<StillInView>;
  /** The warnings that two devices of one person have removed each other from a topic. */
  disputes?: Array<DisputeView>;
  /**
   * Whether this device has lost access to a topic because it and another device removed each other. It then needs a
   * new invite.
   */
  is_locked_out?: boolean;
  /**
   * Whether a backup has this device's present keys, which is the checklist's last step. Absent if the user wants no
   * backups, or there is no key to back up.
   */
  is_backed_up?: boolean;
};

/** The results of all checks, with their conclusion. */
export type ChecksView = {
  /** In the order in which they were made. */
  checks: Array<CheckView>;
  /** The first thing that has to be mended, in English; `None` if nothing has to. */
  cause: string | null;
  /** How to mend it, in English. */
  remedy: string | null;
  /** The code of the cause, for programs. */
  cause_code?: string;
  /** The cause and its remedy as data. `None` if the node names a cause that this program does not know. */
  diagnosis?: Diagnosis;
  /** The cause in every language. `None` if there is none, and in the form that `--json` prints. */
  cause_words?: Words;
  /** The remedy in every language, without commands. `None` whenever `cause_words` is. */
  remedy_words?: Words;
};

/** A picture from which the user crops a photo. */
export type ChosenPhoto = {
  /** Its number, which no other file gets. */
  n: number;
  /** All of it, upright and encoded anew, as a `data:` URL. */
  preview: string;
};

/** A founder, a moderator or an approved person. */
export type CircleMember = {
  /** Who. */
  author: AuthorView;
  /** Whether they are a host or an approved member. */
  role: CircleRole;
};

/** What a key is in a topic with a founder. The first that fits decides. */
export type CircleRole = "host" | "hidden" | "member" | "newcomer";

/** What is taken out of a file before it is sent. */
export type Cleaning = "none" | "location" | "metadata";

/** Members whose clocks differ from ours, and agree with each other. */
export type ClockDispute = {
  /** How many they are. */
  members: number;
  /** By how many milliseconds our clock is ahead of theirs; less than 0 if it is behind. */
  ahead_ms: number;
  /** Whose clock is probably wrong. */
  suspect: Suspect;
  /** What follows. */
  effect: ClockEffect;
};

/** What two clocks that differ do to what is said. */
export type ClockEffect = "refused" | "unseen" | "misplaced";

/** What is known about this machine's clock. */
export type ClockView = {
  /** Members that have told their time. */
  members: number;
  /** The most of them that agree on another time than ours; `None` if there are none. */
  dispute: ClockDispute | null;
  /** Whether the system says that its clock follows a time server; `None` if it does not say. */
  is_synchronised: boolean | null;
};

/** The user's answer to the question whether kukuri should keep running. */
export type CloseChoice = "keep_running" | "minimize" | "quit";

/**
 * An item of the inbox: the reader's role has changed, a founder offers to be followed, or newcomers wait for the
 * reader as a host.
 */
export type CommunityNews = {
  /** Its id for `inbox.mark_read`. The item about newcomers gets a new id each day, and so becomes unread again. */
  id: string;
  /** In which topic. */
  topic: TopicName;
  /** The id of that topic. */
  topic_id: TopicId;
  /** When the role was changed, or the time of the newest post that waits for approval. */
  at: string;
  /** Whether no device of this person has marked it as read. */
  is_new: boolean;
  /** How many newcomers wait; 0 in an item about a role. */
  newcomers: number;
  /** The reader's new role; `None` in an item about newcomers. */
  role: CircleRole | null;
  /** The host who changed the role. */
  by: AuthorView | null;
  /** Whether `by` is a founder whom the reader could follow. Absent if not. */
  is_offer?: boolean;
};

/** A moderated topic's description, hosts and pinned posts, with the reader's role in it. */
export type CommunityView = {
  /** The founder whom the reader follows. */
  founder: AuthorView;
  /** The founder, and then the moderators. */
  hosts: Array<AuthorView>;
  /** The founder's description; empty if there is none. */
  about: string;
  /** The pinned posts that can be shown, newest first. */
  pinned: Array<PostView>;
  /** The reader's role. */
  role: CircleRole;
  /** The host who has hidden the reader, if one has. */
  hidden_by: AuthorView | null;
  /** The number of hosts and of people whom they have approved. */
  members: number;
  /** The number of unapproved people who have posted, without the reader and muted ones. */
  newcomers: number;
};

/** The result of a diagnosis, as JSON carries it. All fields are empty if nothing has to be mended. */
export type Conclusion = {
  /** The first thing that has to be mended, in English; `None` if nothing has to. */
  cause: string | null;
  /** How to mend it, in English. */
  remedy: string | null;
  /** The code of the cause, for programs. */
  cause_code?: string;
  /** The cause and its remedy as data. `None` if the node names a cause that this program does not know. */
  diagnosis?: Diagnosis;
  /** The cause in every language. `None` if there is none, and in the form that `--json` prints. */
  cause_words?: Words;
  /** The remedy in every language, without commands. `None` whenever `cause_words` is. */
  remedy_words?: Words;
};

/** A condition of a write. It is checked against this device's store only. */
export type Condition =
  | "absent"
  | "present"
  | {
    "revision": string
  };

/** Where a topic stands on its way to its members. */
export type ConnectionState = "starting" | "listening" | "discovering" | "connecting" | "joined" | "syncing" | "alone";

/** Somebody whom the user knows, or has given a nickname. Everybody else is a stranger. */
export type ContactView = {
  /** Who, and what they call themselves. */
  author: AuthorView;
  /** The name that only the user sees. */
  nickname: string | null;
  /** Whether they share a private topic or a direct message with the user. */
  is_known: boolean;
  /** Whether the user, or another known person, is shown under the same name. */
  has_namesake: boolean;
};

/** What a session counted since it started. Nothing that a peer sends is an error. */
export type Counters = {
  /** Messages that are not ours (stock peers). */
  foreign: number;
  /** Frames of a version that we do not know. */
  other_version: number;
  /** Frames that do not decode or break a limit. */
  malformed: number;
  /** Events whose id or signature is false. */
  forged: number;
  /** Events that the topic's rules refuse. */
  refused: number;
  /** Events that are older than what is kept here. */
  outdated: number;
  /** Events that were known already. */
  duplicates: number;
  /** Events that waited for a token bucket. */
  delayed: number;
  /** Events or ids dropped because too much was waiting. */
  dropped: number;
  /** Times that the network lost messages before they reached us. */
  lagged: number;
  /** Times that this member seemed deaf: others wrote, and nothing came through. */
  deaf: number;
  /** Events stored. */
  stored: number;
  /** Events that the store failed to take; peers still have theirs. */
  not_stored: number;
};

/** A square of an upright picture. Each number is from 0 to 1; any other counts as the nearer of the two. */
export type Crop = {
  /** At 0 it touches the left edge, at 1 the right one. */
  x: number;
  /** At 0 it touches the top, at 1 the bottom. */
  y: number;
  /** Its side, as a part of the picture's shorter side. It has at least one pixel. */
  side: number;
};

/** The next step in one topic, most urgent first. */
export type Cure =
  | {
    "what": "talk_anew";
    /** The other person. */
    with: AuthorId;
  }
  | {
    "what": "found_anew"
  }
  | {
    "what": "return_as_owner"
  }
  | {
    "what": "ask_owner"
  }
  | {
    "what": "ask_admin"
  }
  | {
    "what": "use_full_device"
  }
  | {
    "what": "keep_running"
  }
  | {
    "what": "shut_out"
  };

/**
 * How many people have received one of the user's posts. A person has it when one of their devices confirms it, or
 * when they have replied or reacted to it. After an edit or a deletion, they must have confirmed that change.
 */
export type DeliveryView = {
  /** How far it has come. */
  reach: Reach;
  /** How many other members have confirmed it; `None` in a public topic. */
  confirmed: number | null;
  /** How many other members there are; `None` in a public topic. */
  people: number | null;
  /**
   * Since when a counted member's confirmation of the post's files is out of date. Devices repeat that they still
   * have a file, and this is `None` if all have done so within ten minutes.
   */
  files_unconfirmed_since: string | null;
  /**
   * Whether another of the user's devices has it, while nobody else has confirmed it. That device may have passed it
   * on.
   */
  is_on_own_device?: boolean;
  /**
   * Whether it waits in the topic's mailbox: the node has read it back from a Nostr relay that another member uses
   * too. That says nothing of the post's files, and only a running node knows it.
   */
  is_in_mailbox?: boolean;
  /**
   * Whether the post's files wait at a file server, or why not. Absent without files or a mailbox, and once every
   * device has them. Only a running node knows it.
   */
  files?: MailboxFiles;
};

/** What a device may do for its person. */
export type DeviceKind = "full" | "limited";

/** The result of removing one of the user's devices. */
export type DeviceRemovedView = {
  /** The endpoint of the removed device. */
  peer_id: PeerId;
  /** The private topics that it can read no more. */
  topics: Array<TopicName>;
  /** The private topics in which it stays, because no key on this device can remove it. */
  kept: Array<TopicName>;
  /** Those of `topics` for which it had the user's member key. With that key, a thief can add a device again. */
  has_key_of: Array<TopicName>;
  /** Whether the removal has stopped the sync between the user's devices. The others must be paired again. */
  is_closed: boolean;
};

/** A device of a member. */
export type DeviceView = {
  /** Its endpoint. */
  peer_id: PeerId;
  /** When it was added, by the clock of the device that added it. */
  since: string;
  /** When this node last saw it online; the present if it is. `None` if it does not know. */
  last_seen: string | null;
  /** When this node first saw it use the topic's present secret; `None` if it has not since the node started. */
  secret_since: string | null;
};

/** Where the client of the Mainline DHT stands. */
export type DhtView = {
  /** Whether it is on. */
  enabled: boolean;
  /** Whether a node has answered. */
  bootstrapped: boolean;
  /** Nodes in the routing table. */
  table_nodes: number;
  /** What the client sent and received since the node started. */
  traffic: TrafficView;
};

/** The first thing that has to be mended, and how. */
export type Diagnosis = {
  /** What does not work. */
  cause: Cause;
  /** The remedy of the specific error that a check ran into. It is shown in place of the cause's general remedy. */
  advice: {
    kind: string
  } | null;
};

/** The ways of finding members, for the whole node. */
export type DiscoveryView = {
  /** Mainline DHT. */
  dht: DhtView;
  /** Multicast DNS. */
  mdns: MdnsView;
  /** The relays. */
  relay: RelayView;
};

/** What would change if the founder dismissed a moderator, whose decisions then stop counting. */
export type DismissalView = {
  /** The people who get another role. */
  changes: Array<RoleChange>;
  /** How many posts are shown again, or hidden again. */
  posts: number;
};

/**
 * A warning that two devices of one person have removed each other, so one of them may be a thief's.
 *
 * It lists the devices and people who joined, and of whom only one of the two devices knew.
 */
export type DisputeView = {
  /** The topic. */
  topic: TopicName;
  /** Its id. */
  topic_id: TopicId;
  /** Whose devices were removed. */
  person: AuthorView;
  /** Whether that is the user. */
  is_own: boolean;
  /** The devices that were added without the knowledge of one of the two. */
  devices: Array<PeerId>;
  /** The other people who joined without the knowledge of one of the two. */
  people: Array<AuthorView>;
  /** The code with which `topic.all_clear` dismisses this warning. It changes with the warning. */
  code: string;
};

/** A file of a draft. */
export type DraftFile = {
  /** Its number, which no other file gets. */
  n: number;
  /** The sentence for `no_picture`. */
  no_picture_words: Words | null;
  /** Its safe name. */
  name: string;
  /** Its size on the disk. */
  size: number;
  /** What it is. */
  kind: MediaKind;
  /** Why it is sent as a file, if it is some sort of picture that cannot be shown. */
  no_picture: NoPicture | null;
  /** Whether its metadata says where it was taken. That matters if the file is sent unchanged. */
  has_location: boolean;
  /** The metadata that is removed from it before sending, unless the user wants the original. */
  cleaning: Cleaning;
  /** A small preview that the node has made, as a `data:` URL. */
  preview: string | null;
};

/** The text that the user has typed in a topic or in one of its threads, and not sent yet. */
export type DraftView = {
  /** The topic. */
  topic_id: TopicId;
  /** The first post of the thread, if the draft is in one. */
  thread: EventId | null;
  /** The text, which is never empty. */
  text: string;
};

/** The content of a file that was dropped on the window. */
export type DroppedFile = {
  /** The secret in it, if any. */
  secret: FoundSecret | null;
  /** Its text, if the secret is an invite. */
  ticket: string | null;
};

/** One of the devices that the user had when the backup was made. */
export type EarlierDeviceView = {
  /** Its endpoint, by which others see it. */
  peer_id: PeerId;
  /** Its key. */
  device: string;
  /** Its name, if the backup knows one. */
  name: string | null;
  /** Whether it made the backup. */
  made_backup: boolean;
  /** The private topics that it can read. */
  topics: Array<TopicName>;
};

/** The latest edit of a post. */
export type EditedView = {
  /** The id of the edit's event. */
  id: EventId;
  /** What the post says now. */
  text: string;
  /** When it was written, by its author's clock. */
  at: string;
};

/** A page of a topic's entries, in the order of their keys. */
export type Entries = {
  /** The entries. */
  entries: Array<EntryView>;
  /** Where the next page begins; `None` after the last one. */
  next: EntryKey | null;
};

/** A write to an entry in JSON, as it goes over the control socket and comes from the page. */
export type EntryForm = {
  /** The key to write. */
  key: EntryKey;
  /** The value as a text. Without this and `value_base64`, the key is deleted. */
  value?: string;
  /** Any bytes, in base64. */
  value_base64?: string;
  /** The time after which the value expires, in milliseconds. */
  ttl_ms?: number;
  /** A condition for the write, which is checked against this device's store only. */
  only_if?: Condition;
};

/** A key: 1 to 256 bytes of UTF-8, any characters, compared by bytes. */
export type EntryKey = string;

/** A request for a page of entries. */
export type EntryQuery = {
  /** In which topic. */
  topic: TopicRef;
  /** Only the keys with this prefix. */
  prefix: string;
  /** Only the keys that contain this text, in capital or small letters. */
  containing?: string;
  /** Only those after this key. */
  after: EntryKey | null;
  /** How many at most, up to `PAGE_ENTRIES_MAX`. */
  limit: number;
};

/** A write to an entry. */
export type EntryView = {
  /** The key. */
  key: EntryKey;
  /** The value, if it is a text. A deletion has neither this nor `value_base64`. */
  value?: string;
  /** The value in base64, if it is not a text. */
  value_base64?: string;
  /** The file that it holds; the value is then its URL. */
  file?: FileView;
  /** The id of the write's event. */
  revision: EventId;
  /** By whom. */
  author: AuthorView;
  /** Its logical timestamp, which orders the writes to a key. */
  clock: Hlc;
  /** When it was written, taken from `clock`. It is later than the author's wall time if they had seen a later write. */
  written_at: string;
  /** When the value expires. */
  expires_at: string | null;
  /** When it was stored here. */
  received_at: string;
  /** To how many peers it was sent, and how many have confirmed it. */
  state: PostState;
  /** Whether it is the current value, was replaced, or leaves the key empty. */
  outcome: Outcome;
  /** Whether its author only repeats somebody else's write, and does not vouch for it. Absent if not. */
  is_copy?: boolean;
  /** Whether its author's node wrote it by itself, to undo the write before it. Absent if not. */
  is_repair?: boolean;
  /** Whether it arrived after its author was removed from the topic. Absent if not. */
  is_after_removal?: boolean;
};

/**
 * Generation of a topic's keys. Public topics have epoch 0 for ever; a private topic counts up
 * with each rotation.
 */
export type Epoch = number;

/** SHA-256 of an event's canonical form (NIP-01). */
export type EventId = string;

/** Why a topic is connected the way it is. */
export type ExplainView = {
  /** The topic. */
  topic: TopicView;
  /** The state of its connection. */
  state: ConnectionState | null;
  /** Each way of finding members, such as the DHT, in a fixed order. */
  sources: Array<SourceView>;
  /** The attempts to find and reach members, oldest first. */
  attempts: Array<AttemptView>;
  /** Who is connected. */
  peers: Array<PeerView>;
  /** The first thing that has to be mended, in English; `None` if nothing has to. */
  cause: string | null;
  /** How to mend it, in English. */
  remedy: string | null;
  /** The code of the cause, for programs. */
  cause_code?: string;
  /** The cause and its remedy as data. `None` if the node names a cause that this program does not know. */
  diagnosis?: Diagnosis;
  /** The cause in every language. `None` if there is none, and in the form that `--json` prints. */
  cause_words?: Words;
  /** The remedy in every language, without commands. `None` whenever `cause_words` is. */
  remedy_words?: Words;
};

/** A finished export. */
export type ExportView = {
  /** The absolute path of its first page. */
  index: string;
  /** Exported topics. */
  topics: number;
  /** Exported messages. */
  messages: number;
  /** Exported values of the key-value store. */
  values: number;
  /** Exported files of messages and values. */
  files: number;
  /** Files that this device lacks, or hides until the user asks for them. */
  missing_files: number;
  /** Messages that were left out because they are disappearing messages. */
  expiring_messages: number;
  /** Messages that lost an invite or a key, and values and files that were left out because they hold one. */
  secrets: number;
  /**
   * Topics in which messages may be missing, because the topic was recreated after a theft, was not synced for a
   * long time, or has reached its quota.
   */
  incomplete_topics: number;
};

/** Which files are fetched without being asked. */
export type FetchSetting = "auto" | "private" | "all" | "asked";

/** A file of a draft, and how the user wants it sent. */
export type FileChoice = {
  /** Its number. */
  n: number;
  /** Its description. */
  alt: string | null;
  /** Whether its bytes are sent unchanged. */
  original: boolean;
  /** Whether unchanged bytes may say where they were taken. */
  with_location: boolean;
  /** What the page has found by playing it. */
  playback?: Playback;
};

/** A file of 1 to `FILE_BYTES_MAX` bytes. Its text is `<hash>-<size>`. */
export type FileId = string;

/** A file and what this device has of it. */
export type FileProgress = {
  /** The id of the file. */
  id: FileId;
  /** Whether it is here, and if not, why. */
  state: FileState;
  /** The bytes that are here. */
  have: number;
  /** Whether it is being downloaded, or is queued for that. */
  is_wanted: boolean;
  /** From how many members pieces come at the moment. */
  providers: number;
  /** How many other devices have said that they have it. */
  held_by: number;
  /**
   * Since when the claim of one of those devices is out of date. Devices repeat that they still have a file, and
   * this is `None` if all have done so within ten minutes.
   */
  unconfirmed_since: string | null;
  /** Whether the user keeps it, so that it is never evicted. */
  is_kept: boolean;
  /**
   * Whether it was fetched in a public topic without the user asking. It is then not shown until the user asks for
   * it (`file.fetch`), or until it comes onto the screen (`file.look`) and its author is not a stranger.
   */
  is_hidden: boolean;
};

/** What the file is for. */
export type FilePurpose = "read" | "make" | "folder";

/**
 * The URL of a file server, with one spelling like a `RelayUrl`. Its path may be a secret, so `Debug` shows only
 * the host.
 */
export type FileServerUrl = string;

/** One file server. Its results are the same for all topics. */
export type FileServerView = {
  /** Its URL. The path may be a secret. */
  url: FileServerUrl;
  /** When it last did what was asked. */
  worked_at: string | null;
  /** Its last failure, unless it has recovered. */
  failure: MailboxFailure | null;
};

/** The file servers of a mailbox. */
export type FileServersView = {
  /** The user's answer, which holds for all topics. `None` until they have been asked. */
  is_accepted: boolean | null;
  /** The servers that go with the relays in use. They are contacted only after a yes. */
  servers: Array<FileServerView>;
  /** The servers that the question about the open or declined proposal must name, because its yes covers them. */
  with_proposal: Array<FileServerUrl>;
};

/** Whether a file is here, and if not, why. */
export type FileState = "here" | "partly" | "nobody" | "relayed" | "no_room" | "not_stored" | "evicted" | "forgotten" | "absent";

/** A number of files, and their size. */
export type FileTotal = {
  /** How many. */
  count: number;
  /** The sum of their sizes. */
  bytes: number;
};

/** The disk space that files use. */
export type FileUsage = {
  /** The number of complete files. */
  files: number;
  /** The total size of complete files, partly downloaded files and previews. */
  bytes: number;
  /** Of those, the files that the user has posted. */
  own_bytes: number;
  /** Of those, the other files that are kept. */
  kept_bytes: number;
  /** Of those, the other files of private topics. */
  private_bytes: number;
  /** Of those, the other files of public topics. */
  public_bytes: number;
  /** Of those, the previews. */
  preview_bytes: number;
  /** The quota that the user has set for them; `None` without one. */
  ceiling_bytes: number | null;
  /** The number of the user's files that no other device is known to have. */
  only_here: number;
  /** Whether own, kept and private files take 80 % of the ceiling, or leave no room for one that is missing. */
  is_nearly_full: boolean;
  /**
   * Of `private_bytes`, the files whose author has no device left in the topic. They may be the last copies, so they
   * are evicted last.
   */
  last_copy_bytes: number;
  /**
   * Whether those last copies may soon be evicted. They are protected up to half of the ceiling. This is set when
   * they come near that half and `is_nearly_full` is set too.
   */
  has_last_copies_at_risk: boolean;
  /** Whether automatic downloads wait, because the files would exceed the room that is left free on the disk. */
  is_paused: boolean;
};

/** A file of a post or of an entry. */
export type FileView = {
  /** Its number in the post, from 1. */
  n: number;
  /** Its hash and size. */
  id: FileId;
  /** The URL that refers to it in the event's text. A front end shows the file in its place. */
  url: string;
  /** A name that is safe to show and to save under. */
  name: string;
  /** The MIME type that its author claims. */
  type: string;
  /** What it claims to be. */
  kind: MediaKind;
  /** In bytes. */
  size: number;
  /** The width that the author claims for a picture. */
  width: number | null;
  /** The height that the author claims for a picture. */
  height: number | null;
  /** A blurred placeholder for a picture, in the `blurhash` format. The author wrote it, so it may be malformed. */
  blurhash: string | null;
  /** The author's description. */
  alt: string | null;
  /** The length that the author claims for a video or for sound. */
  duration_ms?: number;
  /** The loudness over time, from 0 to 100. Only a voice message has it. */
  waveform?: Array<number>;
  /** For a video, the number `n` of the file in the same post that is its preview picture. */
  poster?: number;
  /**
   * The id of an event with a small copy of this picture, to show while the file is not here. A subscription's
   * `post` event never has this field.
   */
  small_copy?: EventId;
  /** Whether it is here, and if not, why. */
  state: FileState;
  /** The bytes that are here. */
  have: number;
  /** Whether it is being downloaded, or is queued for that. */
  is_wanted: boolean;
  /** From how many members pieces come at the moment. */
  providers: number;
  /** How many other devices have said that they have it. */
  held_by: number;
  /**
   * Since when the claim of one of those devices is out of date. Devices repeat that they still have a file, and
   * this is `None` if all have done so within ten minutes.
   */
  unconfirmed_since: string | null;
  /** Whether the user keeps it, so that it is never evicted. */
  is_kept: boolean;
  /**
   * Whether it was fetched in a public topic without the user asking. It is then not shown until the user asks for
   * it (`file.fetch`), or until it comes onto the screen (`file.look`) and its author is not a stranger.
   */
  is_hidden: boolean;
};

/** A request to search posts. */
export type FindQuery = {
  /** Words that must all occur. */
  text: string;
  /** The topic to search. `None` searches all joined topics. */
  topic: TopicRef | null;
  /** The most posts to return, up to `PAGE_POSTS_MAX`. */
  limit: number;
  /** Only posts before this time. */
  before: UnixMs | null;
};

/**
 * What a check found, or why it was skipped. Sizes and times are texts such as "1.2 MB" and "58 min", which are
 * the same in every language.
 */
export type Finding =
  | {
    "kind": "node_runs";
    version: string;
  }
  | {
    "kind": "no_node"
  }
  | {
    "kind": "node_killed"
  }
  | {
    "kind": "node_starts"
  }
  | {
    "kind": "node_silent"
  }
  | {
    "kind": "node_copied";
    address: string;
  }
  | {
    "kind": "profile_held";
    holder: string;
  }
  | {
    "kind": "backups_on";
    folder: string;
  }
  | {
    "kind": "backup_failed";
    why: Words;
    /** The number of days without a backup, if that is a week or more. */
    days: number | null;
  }
  | {
    "kind": "backup_missing";
    topics: number;
  }
  | {
    "kind": "backup_overdue";
    days: number;
  }
  | {
    "kind": "listens";
    port: number;
  }
  | {
    "kind": "port_free"
  }
  | {
    "kind": "any_port"
  }
  | {
    "kind": "port_taken";
    port: number;
  }
  | {
    "kind": "no_such_address";
    address: string;
  }
  | {
    "kind": "bound_elsewhere";
    address: string;
    /** The one by which this machine reaches others. */
    usual: string;
  }
  | {
    "kind": "no_database"
  }
  | {
    "kind": "database_sound";
    size: string;
    /** The topic that takes the most space, if topics have a quota. */
    largest: TopicRoom | null;
  }
  | {
    "kind": "database_opens";
    size: string;
    secs: number;
  }
  | {
    "kind": "local_locks";
    /** The type of the file system, and the mount option that keeps its locks local. */
    file_system: string;
  }
  | {
    "kind": "network_share";
    file_system: string;
  }
  | {
    "kind": "root_in_profile"
  }
  | {
    "kind": "secret_file_readable";
    file: string;
  }
  | {
    "kind": "files_fit";
    size: string;
    /** The quota for files, if there is one. */
    most: string | null;
  }
  | {
    "kind": "files_at_ceiling";
    size: string;
    most: string;
    /** The space that the user's own files take. */
    own: string;
    kept: string;
    /** The space that the other files of private topics take. */
    private: string;
  }
  | {
    "kind": "last_copies_at_risk";
    size: string;
    most: string;
    /** The size of the files whose author has no device left in the topic. */
    last: string;
  }
  | {
    "kind": "downloads_paused";
    size: string;
  }
  | {
    "kind": "files_disk_low";
    size: string;
    free: string;
    /** The free space that must remain. Below it, no file is fetched. */
    least: string;
  }
  | {
    "kind": "keyring_works";
    took_ms: number;
  }
  | {
    "kind": "sealed_file"
  }
  | {
    "kind": "no_sealed_file"
  }
  | {
    "kind": "clock_not_compared"
  }
  | {
    "kind": "clock_alone"
  }
  | {
    "kind": "clock_synchronised"
  }
  | {
    "kind": "clock_agrees";
    members: number;
  }
  | {
    "kind": "clocks_of_others";
    time: string;
    members: number;
    of: number;
  }
  | {
    "kind": "dated_ahead";
    posts: number;
  }
  | {
    "kind": "clock_ahead";
    time: string;
    members: number;
    of: number;
    /** Whether this machine's clock is probably the wrong one. */
    is_wrong: boolean;
  }
  | {
    "kind": "clock_behind";
    time: string;
    members: number;
    of: number;
    /** Whether this machine's clock is probably the wrong one. */
    is_wrong: boolean;
  }
  | {
    "kind": "switched_off"
  }
  | {
    "kind": "dht_known";
    nodes: number;
  }
  | {
    "kind": "dht_answers";
    /** How many of its nodes the check has learnt of. */
    nodes: number;
  }
  | {
    "kind": "only_bootstrap_answers"
  }
  | {
    "kind": "dht_silent";
    asked: number;
    secs: number;
    why: string | null;
  }
  | {
    "kind": "multicast_works"
  }
  | {
    "kind": "no_multicast";
    why: Reason;
  }
  | {
    "kind": "udp_works"
  }
  | {
    "kind": "udp_works_to_configured"
  }
  | {
    "kind": "configured_silent"
  }
  | {
    "kind": "internet_not_asked"
  }
  | {
    "kind": "udp_works_without_dht"
  }
  | {
    "kind": "only_ipv6"
  }
  | {
    "kind": "udp_blocked"
  }
  | {
    "kind": "false_names"
  }
  | {
    "kind": "no_internet";
    why: string;
  }
  | {
    "kind": "relay_connected"
  }
  | {
    "kind": "relay_limits"
  }
  | {
    "kind": "relay_answers"
  }
  | {
    "kind": "relay_refuses";
    why: string;
  }
  | {
    "kind": "no_relay";
    /** What the last attempt failed with, where that is known. */
    why: string | null;
  }
  | {
    "kind": "proxy_bypassed";
    /** The variable. Its value may hold a password. */
    variable: string;
    /** Whether a node can use such a proxy. */
    is_usable: boolean;
    by_dht: boolean;
    by_relays: boolean;
    by_mailboxes: boolean;
  }
  | {
    "kind": "members_here";
    topics: number;
    of: number;
  }
  | {
    "kind": "still_looking"
  }
  | {
    "kind": "topic_trouble";
    cause: Cause;
    topic: TopicName;
  }
  | {
    "kind": "in_private_topics";
    topics: number;
  }
  | {
    "kind": "not_in_topic";
    topic: TopicName;
    /** Its state there, such as waiting or removed. */
    standing: Standing;
  }
  | {
    "kind": "checklist_open"
  }
  | {
    "kind": "device_still_in"
  }
  | {
    "kind": "no_topic_secret";
    topic: TopicName;
  }
  | {
    "kind": "web_served";
    url: string;
  }
  | {
    "kind": "web_on_loopback";
    address: string;
  }
  | {
    "kind": "certificate_ended";
    date: string;
  }
  | {
    "kind": "public_url_wrong";
    url: string;
    /** What went wrong with a request to it, in English. */
    cause: string;
  }
  | {
    "kind": "public_url_locked";
    url: string;
  }
  | {
    "kind": "push_on";
    count: number;
  }
  | {
    "kind": "no_push_contact"
  }
  | {
    "kind": "push_failed";
    browser: string;
    text: string;
  }
  | {
    "kind": "mailbox_server_works";
    /** Its host. Its path may be a secret. */
    host: string;
    secs: number;
  }
  | {
    "kind": "mailbox_server_untried";
    host: string;
  }
  | {
    "kind": "mailbox_server_failed";
    host: string;
    secs: number;
    error: RelayError;
  }
  | {
    "kind": "mailbox_proposed";
    topic: TopicName;
  }
  | {
    "kind": "mailbox_paused";
    topic: TopicName;
    pause: MailboxPause;
  }
  | {
    "kind": "mailbox_unused";
    topic: TopicName;
    /** Their names, or the first digits of their keys. */
    people: Array<string>;
  }
  | {
    "kind": "mailbox_parcels_wait";
    count: number;
  }
  | {
    "kind": "app_served";
    url: string;
    /** How many files were compared with the list that the host publishes. */
    files: number;
  }
  | {
    "kind": "app_behind";
    url: string;
  }
  | {
    "kind": "app_unusable";
    why: Words;
  }
  | {
    "kind": "unfinished";
    secs: number;
  }
  | {
    "kind": "failed";
    /** The code of the error, from which its text in other languages is chosen. */
    code: string;
    text: string;
  };

/**
 * A short copy of a message that was sent along with the request for a direct message.
 *
 * It is shown until the full post reaches this device, which needs both people to have joined.
 */
export type FirstLine = {
  /** The id for `edit` and `delete`, if the message was written on this device and still waits there. */
  id: EventId | null;
  /** Who wrote it. */
  author: AuthorView;
  /** When, by their clock. Its post has the same time. */
  at: string;
  /** Its text, up to 500 characters. */
  text: string;
  /** How many files its post has. */
  files: number;
  /** Whether its post has more text. */
  is_cut: boolean;
  /** Whether the other person wrote it, and the user has not seen it on this device. */
  is_new: boolean;
  /** Whether the user wrote it, and it waits at the Nostr relays (the mailbox) of a topic that the two share. */
  is_in_mailbox?: boolean;
};

/** The newest message of a direct message that the user has not joined yet. */
export type FirstMessage = {
  /** The id of the direct message's topic. */
  topic_id: TopicId;
  /** The start of its text. */
  text: string;
  /** How many files it has. */
  files: number;
  /** How many posts wait, with this one. */
  posts: number;
};

/** How fast posts arrive in a topic, and what waits in it. */
export type FlowView = {
  /** Posts of others that came by gossip since the topic was joined. */
  delivered: number;
  /**
   * Milliseconds from writing a post until it was stored here, by the clocks of both: the median of
   * the latest ones. `None` before the first.
   */
  delivery_ms: number | null;
  /** The same of the slowest twentieth of them. */
  delivery_slow_ms: number | null;
  /** Events that have come and are not stored yet. */
  incoming: number;
  /** Events that members have and that are still to be fetched. */
  missing: number;
};

/** A file that the user has removed, and that is never fetched again. */
export type ForgottenView = {
  /** The id of the file. */
  id: FileId;
  /** What it was called. */
  name: string;
  /** When it was forgotten. */
  at: string;
};

/** How a connected peer came to be known. */
export type FoundBy = "ticket" | "known" | "mdns" | "dht" | "manual" | "bootstrap" | "neighbour" | "inbound";

/** The kind of a secret. */
export type FoundSecret = "ticket" | "pairing" | "owner_key";

/** A post that a search found. */
export type FoundView = {
  /** In which topic. */
  topic: TopicName;
  /** The id of that topic. */
  topic_id: TopicId;
  /** The ranges of its text that match, counted in characters. The end of each is exclusive. */
  matches: [number, number][];
  /** The event. */
  event: SignedEvent;
  /** Author. */
  author: AuthorView;
  /** When it was stored here. */
  received_at: string;
  /** To how many peers it was sent, and how many have confirmed it. */
  state: PostState;
  /** The ids of the post that it replies to, and of its thread. */
  reply: Reply | null;
  /** The answers to it, if it is the first post of a thread. */
  replies: RepliesView;
  /** The reactions to it. */
  reactions: Array<ReactionView>;
  /** When its author deleted it. Its text must not be shown then. */
  deleted_at: string | null;
  /**
   * Whether this device has erased it after its deletion. Its event then has no content, so the signature no longer
   * verifies.
   */
  is_erased?: boolean;
  /** When it disappears. */
  expires_at?: string;
  /**
   * Whether it has no end although the topic had a timer when it was written. Its writer's device had not heard of
   * the timer, or runs an older version. A `post` event does not have it.
   */
  has_missed_timer?: boolean;
  /** Its latest edit. */
  edited: EditedView | null;
  /** When the user bookmarked it. */
  bookmarked_at: string | null;
  /** The post that it quotes. */
  quote: QuoteView | null;
  /** Its files; none if it was deleted. */
  files?: Array<FileView>;
  /** The URLs of its files on other servers, to be shown as text and never loaded; none if it was deleted. */
  external_files?: Array<string>;
  /** The post that it replies to. A subscription's `post` event never has this field. */
  parent?: ParentView;
  /**
   * How many people have received it with its latest edit or deletion, if this device wrote that last version. A
   * subscription's `post` event never has this field.
   */
  delivery?: DeliveryView;
  /** The role of its author, if the topic has a founder. */
  role?: CircleRole;
  /** The founder or moderator who has hidden this post or its author. */
  hidden_by?: AuthorView;
  /**
   * The earlier topic in which it was written, if the present topic has replaced that one. Such a post can only be
   * read.
   */
  earlier_topic_id?: TopicId;
  /**
   * Whether this device wrote it in a topic that has since been replaced, and nobody has confirmed it. The node no
   * longer tries to deliver it.
   */
  is_undelivered?: boolean;
  /**
   * Whether a thief may have written or edited it.
   *
   * A stolen device signs in its user's name. This is set if the author is an owner who has recreated the topic
   * after a theft, and the post arrived after they reported that. Never show it as the reader's own. A
   * subscription's `post` event never has this field.
   */
  is_doubtful?: boolean;
};

/**
 * A founder whom the reader could follow: somebody who has posted a link in the topic that names them as its founder,
 * or has approved the reader there.
 */
export type FounderView = {
  /** Who. */
  author: AuthorView;
  /**
   * When their oldest event in the topic arrived on this device. The event's own date is not used, because they
   * could forge it.
   */
  first_seen_at: string;
  /**
   * Whether the reader is offered to follow them: they have approved the reader, who follows no founder now and has
   * never followed them.
   */
  is_offered: boolean;
};

/** Whether the latest removal, invite or leave of this device has reached anybody. */
export type HeardView = {
  /** The topic, which may have been left. */
  topic: TopicName;
  /** Its id. */
  topic_id: TopicId;
  /** Whether a device of another person has received that statement. */
  heard: boolean;
  /** Whether there is another person who could receive it. */
  has_others: boolean;
  /** Another of the user's devices that has received it, and will pass it on. */
  own_device: PeerId | null;
  /** Whether it waits in the topic's mailbox, so that this device may be switched off. Absent if not. */
  is_in_mailbox?: boolean;
};

/** A person or a post that a host has hidden. */
export type HiddenView = {
  /** The person, or the author of the post; `None` for a post that is not here. */
  author: AuthorView | null;
  /** The post; `None` if the person is hidden. */
  post: EventId | null;
  /** The host. */
  by: AuthorView;
  /**
   * When it was hidden, by the host's clock. If a new founder has adopted the decision of an earlier one, it is the
   * time at which that arrived here.
   */
  at: string;
};

/**
 * A time that orders writes by cause: an author who has seen a write writes with a later clock, even if
 * their own clock is behind.
 */
export type Hlc = {
  /** Milliseconds since the Unix epoch: the greatest wall time that the writer knew of. */
  ms: number;
  /** Tells apart what happened within the millisecond. */
  counter: number;
};

/** Why the user's messages stay on this device until the other person has joined the direct message. */
export type Hold = "no_private_topic" | "removed" | "lost_device" | "request_ended" | "over_limit";

/** A member's device that is known to have the same events as this one. */
export type InStepView = {
  /** Its endpoint. */
  peer: PeerId;
  /** Since when every comparison has found the same events. */
  since: string;
  /** When a comparison last found that. */
  last: string;
};

/** Something in the inbox. */
export type InboxItemView = {
  /** In which topic. */
  topic: TopicName;
  /** The id of that topic. */
  topic_id: TopicId;
  /** Why it is there. */
  reason: InboxReason;
  /** When it was written, by its author's clock. For several reactions to one post, it is the time of the latest. */
  at: string;
  /** By whom. */
  by: AuthorView;
  /** How many others reacted to the same post. */
  others: number;
  /** The latest reaction, which is that of `by`. */
  reaction?: string;
  /** The post that they wrote, or the one to which they reacted. */
  post: PostView;
  /** Its id, the same on each device. Another reaction to the post gives it a new one. */
  id: string;
  /** Whether no device of this person has marked it as read. */
  is_new: boolean;
};

/** A request for a page of the inbox. */
export type InboxQuery = {
  /** The greatest number of items, up to `PAGE_POSTS_MAX`. */
  limit: number;
  /** Only what was written before this time. */
  before: UnixMs | null;
};

/** Why something is in a reader's inbox. */
export type InboxReason = "mention" | "answer" | "thread" | "reaction" | "quote";

/** What has become of a topic's invites, as far as the user has to know. */
export type InviteNewsView = {
  /** The people whom this device has let in by a kept invite, until a member has confirmed that. */
  admitted: Array<AuthorView>;
  /** Whether the mailbox has all that they need. Until then the node must keep running. */
  is_in_mailbox: boolean;
  /**
   * The kept invites that a removal, a theft or a restore has ended. A new invite ends this notice, and so does
   * `topic.revoke` with one of these ids.
   */
  outdated: Array<EventId>;
  /**
   * The people who had joined lately, and whom a revocation has shut out because it did not know of them. An admin
   * can invite them again.
   */
  shut_out: Array<AuthorView>;
};

/** An invite. */
export type InviteView = {
  /** The statement that made it, or the key of a kept invite. */
  id: EventId;
  /** Who invites. */
  by: AuthorView;
  /** When it was made. */
  at: string;
  /** Whether it is for one person. */
  once: boolean;
  /** When it expires; `None` if it never does. */
  expires_at: string | null;
  /** The people who have joined with it. */
  used_by: Array<AuthorView>;
  /** The person to whom it was sent within kukuri. Only the device that sent it knows that, until it expires. */
  to?: AuthorView;
  /** The inviter's label for it, such as "for Oma". Only their own devices know it. */
  label: string | null;
  /**
   * The safety words, while it is open and after somebody has joined by it. The device that made a ticket to be
   * passed on by hand has them, and so have the people who have joined by it.
   */
  words?: string;
  /** Whether it is used up, has expired or was revoked. */
  is_closed: boolean;
  /** Whether it was kept out of the log, so that only the device that made it lets somebody in. */
  is_kept?: boolean;
};

/** Somebody to whom an invite was sent through a topic that they share with the user. */
export type InvitedView = {
  /** Who. */
  author: AuthorView;
  /** Whether they were connected. Others get the invite when they are back. */
  is_here: boolean;
};

/** A member who has joined the new topic. */
export type JoinedView = {
  /** Who. */
  person: AuthorView;
  /** The safety words of their invite. */
  words: string;
};

/** The wait of a device that has accepted an invite to a private topic. */
export type JoiningView = {
  /** Who invites, as the invite claims. */
  inviter: AuthorView;
  /** The invite's five safety words, to compare by voice. */
  words: string;
  /** Whether the invite is *kept*: only the device that made it can let this one in. */
  is_kept: boolean;
  /** Whether the request waits in the mailbox, and the inviter uses that too. The node may then stop. */
  is_in_mailbox: boolean;
  /**
   * Whether the mailbox says that the invite has expired, is closed, or has somebody else's request. Any holder
   * of the invite can cause that, so the device goes on waiting.
   */
  is_no_longer_valid: boolean;
  /**
   * Whether the invite's time is over. The device goes on waiting, because a request from before the end may still
   * be admitted.
   */
  has_expired: boolean;
};

/** A key of a private topic. */
export type KeyKind = "member" | "owner";

/**
 * A member who asks for a new key after a theft. The safety words are not included: an admin must hear them from the
 * member.
 */
export type KeyRequestView = {
  /** The topic. */
  topic: TopicName;
  /** Its id. */
  topic_id: TopicId;
  /** Who has lost a device. */
  person: AuthorView;
};

/** What somebody at the window can do about keys that cannot be had. */
export type KeyStep =
  | {
    "kind": "keep_in_file";
    /** Where a passphrase that kukuri makes would be kept. */
    passphrase_file: string;
  }
  | {
    "kind": "type_passphrase";
    /** The sealed file. */
    vault: string;
    /** The file from which the passphrase is read, if the configuration names one. */
    passphrase_file: string | null;
  };

/** The kind of place where a profile's secrets are kept. */
export type KeyStore = "os" | "file" | "memory";

/** A language that kukuri speaks. */
export type Language = "en" | "ja";

/** What the other members lose if the user leaves a topic. All false in a public topic and in a direct message. */
export type LeavePreview = {
  /** Whether this person founded the topic, or has its owner key here. */
  is_owner: boolean;
  /** Whether this device has the owner key. It keeps the key after leaving. */
  has_owner_key: boolean;
  /** Whether this person is the only one who can invite and remove people. */
  is_last_admin: boolean;
  /** How many other people are members. */
  others: number;
};

/** A private topic that the profile has left. */
export type LeftTopicView = {
  /** Id. */
  id: TopicId;
  /** Its latest name on this profile. */
  name: TopicName;
  /** Whether this device has its owner key, which founded it and names its admins. */
  has_owner_key: boolean;
  /** Whether it was a direct message. */
  is_talk: boolean;
  /**
   * Whether the user has moved to a topic that replaces it. That topic then shows this one's posts too. Absent if
   * not.
   */
  is_replaced?: boolean;
  /** What to call it, as in the view of a joined topic. Absent unless an admin has set a title. */
  title?: string;
  /** The title that an admin has set. */
  shared_title?: SharedTextView;
  /** The description that an admin has set. */
  description?: SharedTextView;
};

/** The storage limits that a public topic has reached. The user's own events are stored all the same. */
export type LimitsView = {
  /** Too many events came at once, so the topic accepts none from others for up to about 20 minutes. */
  is_flooded: boolean;
  /** Its key-value entries and profiles have filled its quota, so it accepts no more of those from others. */
  is_full: boolean;
  /** The circle topic, which has only the events of approved people, is flooded. */
  is_circle_flooded: boolean;
};

/** What a link to a public topic names. */
export type LinkPreview = {
  /** The name of the topic. */
  name: TopicName;
  /** The id of the public topic. */
  id: TopicId;
  /** The founder whose moderation the link suggests, with the name by which this device knows them. */
  founder: AuthorView | null;
  /** The post to show. */
  post: EventId | null;
};

/** A statement. */
export type LogEntryView = {
  /** Its id. */
  id: EventId;
  /** When it was written, by the clock of its author. */
  at: string;
  /** Who wrote it; `None` if no statement says to whom the signing key belongs. */
  by: AuthorView | null;
  /**
   * The device that wrote a join or a new secret. `None` for other statements, which any device with the signing key
   * may have written.
   */
  device: PeerId | null;
  /**
   * Whether the owner key was used after the founding: it signed this statement, or let its author in. If it signed,
   * `by` names the founder, although a thief with that key could have done so too.
   */
  by_owner_key?: boolean;
  /** Whether it does not count: its author had no right to it, or the owner undid it. */
  is_void?: boolean;
} & (
  | {
    "what": "founded"
  }
  | {
    "what": "named_admin";
    /** Who. */
    member: AuthorView | null;
  }
  | {
    "what": "removed";
    /** Who. */
    member: AuthorView | null;
  }
  | {
    "what": "invited";
    /** Whether it is for one person. */
    once: boolean;
    /** When it expires; `None` if it never does. */
    expires_at: string | null;
  }
  | {
    "what": "withdrew";
    /** The invite; `None` if all invites up to then were closed. */
    invite: EventId | null;
    /** Whether the invite is used up: one person has joined with a single-use invite, or 100 with any other. */
    is_used: boolean;
  }
  | {
    "what": "joined";
    /** The invite; `None` if they used the owner key instead, as the founder does and anybody with that key can. */
    invite: EventId | null;
    /** Whether the attempt failed, so that they were not let in. */
    is_refused: boolean;
  }
  | {
    "what": "added_device";
    /** Its endpoint. */
    peer_id: PeerId;
  }
  | {
    "what": "put_out_device";
    /** Its endpoint. */
    peer_id: PeerId | null;
  }
  | {
    "what": "new_secret"
  }
);

/** The membership log of a private topic. The signature of each statement was verified. */
export type LogView = {
  /** The statements, oldest first. */
  log: Array<LogEntryView>;
};

/** What the user knows about a device that they remove. The default assumes the worst. */
export type Loss = {
  /** Nobody can get into it: it was erased or destroyed. */
  is_wiped: boolean;
  /** It held owner keys, with which a thief could take over the private topics that the person founded. */
  had_owner_keys: boolean;
};

/**
 * The changes that a browser has made to a topic's mailbox, and that nobody has changed since. The user can revert
 * them if that browser's phone is lost. They also affect the direct messages that get their relays from this topic.
 */
export type MailboxChangeView = {
  /** The topic. */
  topic: TopicName;
  /** Its id. */
  topic_id: TopicId;
  /** The relays that it added or accepted. */
  added: Array<RelayUrl>;
  /** The relays that it dropped. */
  dropped: Array<RelayUrl>;
  /** The proposed relays that it declined. */
  declined: Array<RelayUrl>;
  /** Whether it switched the mailbox off. */
  is_switched_off: boolean;
  /** The proposal that it wrote to the members. Empty if it withdrew one. */
  proposed: Array<RelayUrl> | null;
};

/** A failure of a relay or a file server. */
export type MailboxFailure = {
  /** What went wrong. */
  error: RelayError;
  /** When. */
  at: string;
};

/** Whether the files of one of the user's posts wait at a file server, or why not. */
export type MailboxFiles = "in_mailbox" | "uploading" | "off" | "too_large" | "paused" | "no_reader" | "daily_limit" | "failed";

/** A period from which messages may be missing. */
export type MailboxGap = {
  /** Its start. */
  from: string;
  /** Its end. */
  to: string;
};

/** Why a device keeps its posts out of a mailbox. It still reads. */
export type MailboxPause = "lost_device" | "restored" | "too_many_devices" | "flooded_log";

/** Relays that a member proposes, and that this device does not use. */
export type MailboxProposal = {
  /** The member who proposes them. This proves little, since a thief with their device could sign in their name. */
  by: AuthorView;
  /** The relays. */
  relays: Array<RelayUrl>;
};

/** One relay of a mailbox. Its times and its failure belong to the relay, and are the same for all topics that use it. */
export type MailboxRelay = {
  /** Its URL. The path may be a secret of the members. */
  url: RelayUrl;
  /** Its state. */
  state: MailboxRelayState;
  /** Whether the topic is a direct message, and has taken this relay over from a topic which its two people share. */
  is_inherited: boolean;
  /** When it last answered a fetch. */
  read_at: string | null;
  /** When a parcel that was uploaded there was last read back. */
  stored_at: string | null;
  /** Its last failure, unless it has recovered. */
  failure: MailboxFailure | null;
  /**
   * Whether the node has read all of this topic's parcels there since it last connected. That can be true even if
   * the relay refuses writes.
   */
  is_read?: boolean;
  /** Whether it has failed for a week while another relay worked. */
  is_replaceable?: boolean;
};

/** Where a relay stands for one topic. */
export type MailboxRelayState = "idle" | "reading" | "sending" | "ready" | "failing" | "clearing";

/** The mailbox of a private topic on this device. */
export type MailboxView = {
  /** The relays that this device uses, and those from which it is still erasing its parcels. */
  relays: Array<MailboxRelay>;
  /** The proposal that the user has yet to answer. For a newcomer, the invite makes it. */
  proposal: MailboxProposal | null;
  /** The proposal, if the user has declined all of its relays. They can still accept it. */
  declined: MailboxProposal | null;
  /** Whether the user has said no to any mailbox in this topic. */
  is_off?: boolean;
  /** The other members of whom no parcel was found at these relays; `None` until a relay has been read. */
  missing: Array<AuthorView> | null;
  /**
   * The members who use it but encrypt nothing for this device. They have not yet learnt that this device is a
   * member, or it was removed.
   */
  unaware: Array<AuthorView>;
  /** Why posts are not put into it at the moment. */
  pause: MailboxPause | null;
  /** The number of parcels that wait to be uploaded, at all relays together. */
  waiting: number;
  /** Whether the topic's membership log, with every removal, is in the mailbox. */
  has_log: boolean;
  /** The period from which this device may lack messages, because the mailbox was not read for three weeks. */
  gap?: MailboxGap;
  /** How many of the user's messages are neither confirmed by every member nor in the mailbox yet. */
  unsent?: number;
  /**
   * How many of the user's unconfirmed messages were dropped from the mailbox or did not fit into it. Only the
   * newest few thousand are checked. They may have reached the members directly all the same.
   */
  left_out?: number;
  /** Whether a copy of this profile runs elsewhere. The two overwrite each other's parcels. */
  runs_twice?: boolean;
  /**
   * Whether a message that a relay has is not shown as in the mailbox, because this device's clock may be ahead.
   * Another clock disagrees with it, or none is known and the system follows no time server.
   */
  is_clock_doubted?: boolean;
  /** The servers at which the files of its posts can wait. Absent if the settings have none for its relays. */
  files?: FileServersView;
};

/** Where discovery on the local network stands. */
export type MdnsView = {
  /** Whether it is on. */
  enabled: boolean;
};

/** What a user can do with a file of some type. */
export type MediaKind = "picture" | "video" | "audio" | "pdf" | "text" | "other";

/** What happened to somebody in a private topic. */
export type MemberChange = "came" | "went" | "admin";

/** A member of a private topic. */
export type MemberView = {
  /** Who. */
  author: AuthorView;
  /** What they may do. */
  role: Role;
  /** When they joined, by their own clock. */
  since: string;
  /** Their devices. */
  devices: Array<DeviceView>;
};

/** A sign that somebody may be in a topic who should not be, or that members can no longer reach each other. */
export type MemberWarning =
  | {
    "what": "over_quota";
    /** Who. */
    member: AuthorView;
  }
  | {
    "what": "invite_reused";
    /** Who. */
    members: Array<AuthorView>;
  }
  | {
    "what": "stranger";
    /** Its endpoint. */
    peer_id: PeerId;
  }
  | {
    "what": "unknown_to";
    /** Whose device it is. */
    member: AuthorView;
  }
  | {
    "what": "unanswered"
  }
  | {
    "what": "return_waits"
  };

/** The members of a private topic. */
export type MembersView = {
  /** All members: first the owner, then the admins, then the others, each group in the order of joining. */
  members: Array<MemberView>;
  /** Signs of trouble that the members should check. */
  warnings?: Array<MemberWarning>;
  /**
   * Warnings that the members have not yet accepted this device after a restore. They have their own field, because
   * the clients of older versions would fail to parse them in `warnings`.
   */
  loss_warnings?: Array<MemberWarning>;
  /** The people who left, and were not removed. Their member key is still valid, so an admin may want to remove them. */
  left: Array<AuthorView>;
  /** Those of `left` whose devices removed each other. An admin must remove them and invite them again. */
  locked_out?: Array<AuthorView>;
  /**
   * What this device may do. Every answer of a node has it; only the lists that use cases make for themselves
   * do not.
   */
  access: Access | null;
};

/** A key that is not on the device that made a backup. */
export type MissingKeyView = {
  /** Of which topic. */
  topic: TopicName;
  /** The kind of key. */
  key: KeyKind;
};

/** What the user is shown before they decide to move to a recreated topic. */
export type MoveOfferView = {
  /** The new topic. */
  topic: TopicName;
  /** Its id. */
  topic_id: TopicId;
  /** The old topic. */
  old_topic: TopicName;
  /** Its id. */
  old_topic_id: TopicId;
  /** The owner of both. */
  by: AuthorView;
  /**
   * The safety words of the invite by which this person joined, to be compared with the owner by voice. `None` if
   * the user is the owner.
   */
  words: string | null;
  /** The texts of those `messages` that nobody has confirmed. */
  unconfirmed: Array<string>;
  /**
   * This device's messages of the last 90 days in the old topic that a member has not confirmed, newest first. After
   * the move, they are only delivered if the user forwards them.
   */
  messages: Array<UnconfirmedMessage>;
};

/** The user's answer to the offer of a move. */
export type MoveState = "offered" | "declined" | "moved";

/**
 * The warning that a front end shows beside a name, because anybody can take any name.
 *
 * A *known* person shares a private topic or a direct message with the user. Everybody else is a stranger.
 */
export type NameMark = "plain" | "namesake" | "stranger" | "stranger_with_namesake" | "lookalike";

/** Somebody who came in around the time of a theft, and whom the user has to check. */
export type NamedMember = {
  /** Who. Anybody can choose any name, so show the start of the key too. */
  person: AuthorView;
  /** Whose invite they used. A thief invites in his victim's name. `None` if they came in by the owner key. */
  invited_by: AuthorView | null;
};

/** Which help from strangers a node uses. */
export type NetworkMode = "internet" | "serverless" | "lan";

/** Somebody who joined by the invite of a browser. */
export type NewcomerView = {
  /** Who. */
  author: AuthorView;
  /** The private topic. */
  topic: TopicName;
};

/** What happened since the last batch, in order: at most 500 events. */
export type NewsBatch = {
  /** What happened. */
  events: Array<NodeEvent>;
  /** The program was started again with this topic, which the window should show. */
  named?: TopicName;
  /** The program was started again by a link: `take_link` has it. */
  has_link?: boolean;
  /** The inbox was chosen in the tray, or by the notification of a request. */
  opens_inbox?: boolean;
  /** The notification of this post was clicked. */
  opens_post?: PostLocation;
  /** The user closes the window. The page asks what that should do, and calls `close_window`. */
  asks_before_closing?: boolean;
  /** The node has ended. Nothing follows; the window opens the profile again. */
  is_over?: boolean;
};

/** Why a file cannot be shown as a picture. */
export type NoPicture = "format" | "heic" | "too_large" | "damaged";

/** Something that happened in one of the node's topics. */
export type NodeEvent = {
  /**
   * The name of the topic. `None` for `TopicEvent::Resync` of a subscription to all topics, and for
   * `TopicEvent::Read` with `changed`.
   */
  topic: TopicName | null;
  /** The id of that topic. */
  topic_id: TopicId | null;
  /** Which data to read again, if the event is a `read` without a topic. */
  changed?: Changed;
} & (
  | {
    "type": "post";
    /** Whether it was written here, arrived live, or was fetched later. */
    arrival: Arrival;
    /** The event. */
    event: SignedEvent;
    /** Author. */
    author: AuthorView;
    /** When it was stored here. */
    received_at: string;
    /** To how many peers it was sent, and how many have confirmed it. */
    state: PostState;
    /** The ids of the post that it replies to, and of its thread. */
    reply: Reply | null;
    /** The answers to it, if it is the first post of a thread. */
    replies: RepliesView;
    /** The reactions to it. */
    reactions: Array<ReactionView>;
    /** When its author deleted it. Its text must not be shown then. */
    deleted_at: string | null;
    /**
     * Whether this device has erased it after its deletion. Its event then has no content, so the signature no longer
     * verifies.
     */
    is_erased?: boolean;
    /** When it disappears. */
    expires_at?: string;
    /**
     * Whether it has no end although the topic had a timer when it was written. Its writer's device had not heard of
     * the timer, or runs an older version. A `post` event does not have it.
     */
    has_missed_timer?: boolean;
    /** Its latest edit. */
    edited: EditedView | null;
    /** When the user bookmarked it. */
    bookmarked_at: string | null;
    /** The post that it quotes. */
    quote: QuoteView | null;
    /** Its files; none if it was deleted. */
    files?: Array<FileView>;
    /** The URLs of its files on other servers, to be shown as text and never loaded; none if it was deleted. */
    external_files?: Array<string>;
    /** The post that it replies to. A subscription's `post` event never has this field. */
    parent?: ParentView;
    /**
     * How many people have received it with its latest edit or deletion, if this device wrote that last version. A
     * subscription's `post` event never has this field.
     */
    delivery?: DeliveryView;
    /** The role of its author, if the topic has a founder. */
    role?: CircleRole;
    /** The founder or moderator who has hidden this post or its author. */
    hidden_by?: AuthorView;
    /**
     * The earlier topic in which it was written, if the present topic has replaced that one. Such a post can only be
     * read.
     */
    earlier_topic_id?: TopicId;
    /**
     * Whether this device wrote it in a topic that has since been replaced, and nobody has confirmed it. The node no
     * longer tries to deliver it.
     */
    is_undelivered?: boolean;
    /**
     * Whether a thief may have written or edited it.
     *
     * A stolen device signs in its user's name. This is set if the author is an owner who has recreated the topic
     * after a theft, and the post arrived after they reported that. Never show it as the reader's own. A
     * subscription's `post` event never has this field.
     */
    is_doubtful?: boolean;
  }
  | {
    "type": "post_changed";
    /** The id of the post. */
    id: EventId;
  }
  | {
    "type": "profile";
    /** The author, with the name that they have now. */
    author: AuthorView;
  }
  | {
    "type": "entry";
    /** The key. */
    key: EntryKey;
    /** The value, if it is a text. A deletion has neither this nor `value_base64`. */
    value?: string;
    /** The value in base64, if it is not a text. */
    value_base64?: string;
    /** The file that it holds; the value is then its URL. */
    file?: FileView;
    /** The id of the write's event. */
    revision: EventId;
    /** By whom. */
    author: AuthorView;
    /** Its logical timestamp, which orders the writes to a key. */
    clock: Hlc;
    /** When it was written, taken from `clock`. It is later than the author's wall time if they had seen a later write. */
    written_at: string;
    /** When the value expires. */
    expires_at: string | null;
    /** When it was stored here. */
    received_at: string;
    /** To how many peers it was sent, and how many have confirmed it. */
    state: PostState;
    /** Whether it is the current value, was replaced, or leaves the key empty. */
    outcome: Outcome;
    /** Whether its author only repeats somebody else's write, and does not vouch for it. Absent if not. */
    is_copy?: boolean;
    /** Whether its author's node wrote it by itself, to undo the write before it. Absent if not. */
    is_repair?: boolean;
    /** Whether it arrived after its author was removed from the topic. Absent if not. */
    is_after_removal?: boolean;
  }
  | {
    "type": "post_state";
    /** The id of the post or write. */
    id: EventId;
    /** To how many peers it was sent, and how many have confirmed it. */
    state: PostState;
  }
  | {
    "type": "peer_joined";
    /** The peer. */
    peer: PeerId;
    /** How it was found. */
    found_by: FoundBy;
    /** Milliseconds from joining the topic to this moment. */
    after_ms: number;
    /** Milliseconds that the successful search and dial took. `None` if this node did not dial it. */
    search_ms?: number;
  }
  | {
    "type": "peer_author";
    /** The neighbour. */
    peer: PeerId;
    /** Its author. */
    author: AuthorView;
  }
  | {
    "type": "peer_left";
    /** The peer. */
    peer: PeerId;
  }
  | {
    "type": "state";
    /** The new state. */
    state: ConnectionState;
  }
  | {
    "type": "sync";
    /** From whom. */
    peer: PeerId;
    /** How many events were new here. */
    new: number;
  }
  | {
    "type": "progress";
    /** From whom. */
    peer: PeerId;
    /** How many events have come. */
    fetched: number;
    /** How many are known to be missing, including those that have come. */
    of: number;
  }
  | {
    "type": "storage";
    /** Since when and why; `None` when it works. */
    stalled: StalledView | null;
  }
  | {
    "type": "read"
  }
  | {
    "type": "member";
    /** The member. */
    author: AuthorView;
    /** What happened. */
    change: MemberChange;
  }
  | {
    "type": "invited";
    /** The sender. */
    author: AuthorView;
  }
  | {
    "type": "unknown_to";
    /** Whose device it is. */
    author: AuthorView;
  }
  | {
    "type": "standing";
    /** The new standing. */
    standing: Standing;
  }
  | {
    "type": "file";
    /** Its state now. */
    file: FileProgress;
  }
  | {
    "type": "operation";
    /** Its state. */
    operation: OperationView;
  }
  | {
    "type": "community"
  }
  | {
    "type": "newcomers"
  }
  | {
    "type": "topic_joined"
  }
  | {
    "type": "topic_left"
  }
  | {
    "type": "resync"
  }
);

/** Which posts of a topic cause a notification. */
export type NotifyLevel = "all" | "mine" | "none";

/** The state of a sign-in code. */
export type OfferState =
  | {
    "state": "waiting"
  }
  | {
    "state": "asking";
    /** Three words that the browser shows too, so that the user can tell that it is theirs. */
    words: string;
    /** What the browser calls itself. */
    agent: string;
  }
  | {
    "state": "signed_in";
    /** The browser. */
    browser: BrowserView;
  }
  | {
    "state": "ended"
  };

/** The invites of a topic that a thief may have read, and that are not revoked. They may have ended or been used. */
export type OpenInvites = {
  /** How many the log shows. It is 0 if only another device may have some, which it keeps out of the log. */
  count: number;
  /** Whether this device can revoke them. */
  can_revoke: boolean;
  /** The other people who can revoke them. If nobody can, the user must do it on one of their full devices. */
  admins: Array<AuthorView>;
};

/** What an opened backup holds. */
export type OpenedBackupView = {
  /** The path of the backup. If the user named a folder, it is the newest backup there that could be opened. */
  file: string;
  /** Whose profile it is. */
  author: AuthorView;
  /** When the backup was made. */
  made_at: string;
  /** The number of joined topics. */
  topics: number;
  /** How many of them are private. */
  private_topics: number;
  /** The number of posts in them. */
  posts: number;
  /** The earlier devices that can read private topics. */
  devices: Array<EarlierDeviceView>;
  /** The counts of the attached files that it holds and lacks; absent if the profile has none. */
  files?: BackupFilesView;
};

/** What an operation does. */
export type OperationKind = "backup" | "pairing" | "export";

/** The result of an operation that succeeded. */
export type OperationResult =
  | {
    "kind": "backup";
    /** The backup. */
    backup: BackupView;
  }
  | {
    "kind": "backup_check";
    /** What it holds. */
    backup: OpenedBackupView;
  }
  | {
    "kind": "pairing";
    /** Its endpoint. */
    peer_id: PeerId;
  }
  | {
    "kind": "export";
    /** What it holds. */
    export: ExportView;
  };

/** A long operation of a node. */
export type OperationView = {
  /** Its number, which is unique while the node runs. */
  id: number;
  /** What it does. */
  kind: OperationKind;
  /** How far it is. */
  progress: ProgressView;
  /** Whether it has succeeded, failed or was cancelled. */
  is_finished: boolean;
};

/** Another process that uses the keys of this profile. */
export type OtherCopyView = {
  /** Where it is: `ip:port`, or a relay's URL. */
  address: string;
  /** When it was seen last. */
  seen_at: string;
};

/** A member's device that was in sync with this one earlier, and is not known to be now. */
export type OutOfStepView = {
  /** Its endpoint. */
  peer: PeerId;
  /** When a comparison last found that both devices had the same events. */
  last: string;
};

/** What became of a write. */
export type Outcome = "won" | "lost" | "deleted";

/** One of the user's devices. */
export type OwnDeviceView = {
  /** Its endpoint, by which others see it. */
  peer_id: PeerId;
  /** Its key. */
  device: string;
  /** Whether it is this one. */
  is_this: boolean;
  /** When it was first added, by the clock of the device that added it; `None` if it is in no private topic. */
  since: string | null;
  /** When this node last saw it online; `None` if it has not since the node started. */
  last_seen: string | null;
  /** The private topics that it can read. */
  topics: Array<TopicName>;
  /**
   * How many of the joined topics it does not have yet; `None` if it has never synced, or was not added by `kukuri
   * device add`.
   */
  lacks: number | null;
  /** Its name; `None` if it has not published one. */
  name: string | null;
  /** Whether it is full or limited; `None` if it has not published that. */
  kind: DeviceKind | null;
  /** Whether it is a limited device that has always said that it holds no owner key. */
  has_no_owner_keys: boolean;
  /**
   * The topics whose owner keys may be lost with it: it may have them, and no other device is known to. Absent if
   * there are none, and for this device.
   */
  only_owner_keys?: Array<TopicName>;
};

/** The devices of this person, this one first. */
export type OwnDevicesView = {
  /** The devices. */
  devices: Array<OwnDeviceView>;
  /** The number of joined topics that are synced between them. */
  topics: number;
  /** Whether this device can add others. A limited one cannot. */
  can_add: boolean;
  /**
   * Whether the devices have stopped syncing because a full one was lost, or any one was stolen. They must be
   * paired again.
   */
  is_closed: boolean;
  /** Whether another device of the person has removed this one. */
  is_removed: boolean;
  /** When this device last paired another one, or was paired. */
  paired_at: string | null;
  /** What is left to do after devices were removed. */
  checklist: ChecklistView;
};

/** An action that needs the owner key. */
export type OwnerAct = "name_admin" | "remove";

/** Where the owner key of a topic is. */
export type OwnerKeyView = {
  /** The name of the topic. */
  topic: TopicName;
  /** Its id. */
  topic_id: TopicId;
  /** Whether this person has left the topic, or was removed from it. */
  is_left: boolean;
  /** Whether this device has the key. */
  is_here: boolean;
  /** When it last moved from this device to a file, in milliseconds since the Unix epoch. */
  moved_at: number | null;
};

/** The open lines of a paired device. The steps are taken on that device. */
export type PairedLinesView = {
  /** The paired device's endpoint id. */
  peer_id: PeerId;
  /** Its lines, as it last wrote them. */
  lines: Array<ChecklistLine>;
};

/** A pairing that waits for another device. */
export type PairingOffer = {
  /** The operation that waits. */
  operation: number;
  /** The ticket. It is a secret: unless the pairing asks, the first device that uses it gets the user's account. */
  ticket: string;
  /** When the ticket expires. */
  expires_at: string;
};

/** Whether the post that a reply names can be shown. */
export type ParentState = "here" | "missing" | "deleted" | "muted";

/** What a reply shows of the post that it replies to. */
export type ParentView = {
  /** Whether it can be shown. */
  state: ParentState;
  /** Its author; `None` if it is missing or they are muted. */
  author: AuthorView | null;
  /** The start of its present text, on one line. Empty unless `state` is `here`. */
  line: string;
  /** The kinds of its files, if it has no text. `line` then names the first of them. */
  files?: Array<MediaKind>;
  /** When it expires. The reply must then stop showing `line`. */
  expires_at?: string;
};

/** The kind of path that packets to a peer take. */
export type PathKind = "direct" | "relay" | "lan" | "none";

/**
 * An endpoint's public key (ed25519), which is its identity in QUIC. It is neither the author
 * of posts nor the device: those are different keys.
 */
export type PeerId = string;

/** A peer that is connected in a topic. */
export type PeerView = {
  /** Endpoint id. */
  id: PeerId;
  /** The author to whom it belongs, if it has proved that. */
  author: AuthorView | null;
  /** Their name, where one is known. */
  name: string | null;
  /** Path in use. */
  path: PathKind;
  /** Round-trip time in milliseconds. */
  rtt_ms: number | null;
  /** How far its clock is ahead of ours in milliseconds, where it has said so. */
  clock_skew_ms: number | null;
  /** How it was found. */
  found_by: FoundBy;
  /** Milliseconds from joining the topic until it was a neighbour. */
  found_after_ms: number;
  /** Milliseconds that the successful search and dial took. `None` if this node did not dial it. */
  search_ms?: number;
  /** The topics in which it is connected to this node. */
  topics: Array<TopicName>;
  /** The ids of those topics, in the same order. */
  topic_ids: Array<TopicId>;
  /** When it became connected. */
  connected_at: string;
};

/** A person's profile photo. */
export type PersonPhoto = {
  /** Whose. */
  author: AuthorId;
  /** The picture. */
  photo: TopicFile;
};

/** Whether a person is online. */
export type PersonPresence = {
  /** Who. */
  person: AuthorId;
  /** Whether one of their devices is connected to this one, directly or through other members. */
  is_online: boolean;
  /** When this device last saw them online; `None` while they are. */
  last_seen: string | null;
  /** Their devices that are online. */
  online_devices: Array<PeerId>;
  /** Whether they are using kukuri now. A node that merely runs is not active. */
  is_active: boolean;
  /** When this device last saw them active; `None` while they are, or if it never did. */
  last_active: string | null;
};

/** What is known about a person. */
export type PersonView = {
  /** Who, and how they want to be called. */
  author: AuthorView;
  /** What they say about themselves: a few lines. */
  about: string | null;
  /** The reader's topics in which this person is or was seen, by name. */
  topics: Array<TopicName>;
  /** The ids of those topics, in the same order. */
  topic_ids: Array<TopicId>;
  /** Whether the reader has muted them. */
  is_muted: boolean;
  /**
   * Whether the reader has no direct message with them, and cannot begin one because the two share no topic. Only a
   * running node knows that.
   */
  is_unreachable?: boolean;
};

/** The profile photos of people and the photos of private topics that this device has. */
export type PhotosView = {
  /** Those of the user and of the people in their private topics. */
  people: Array<PersonPhoto>;
  /** Those of private topics. */
  topics: Array<TopicPhoto>;
};

/** What a page has found by playing a video or sound. The node decodes neither. */
export type Playback = {
  /** Its length. */
  duration_ms: number | null;
  /** The loudness of a voice message over time, from 0 to 100. */
  waveform: Array<number> | null;
  /** A frame of a video, as a JPEG in base64. */
  poster: string | null;
};

/** A post and its topic. */
export type PostLocation = {
  /** The topic. */
  topic_id: TopicId;
  /** The post. */
  id: EventId;
};

/** How far a post has been delivered. */
export type PostState = {
  /** Whether it is on the disk here; always so for a post that is shown. */
  stored: boolean;
  /** The number of neighbours to which it was sent in the latest broadcast. */
  sent_to: number;
  /** The number of distinct peers that have confirmed that they store it. */
  held_by: number;
};

/** A post as a reader sees it. */
export type PostView = {
  /** The event. */
  event: SignedEvent;
  /** Author. */
  author: AuthorView;
  /** When it was stored here. */
  received_at: string;
  /** To how many peers it was sent, and how many have confirmed it. */
  state: PostState;
  /** The ids of the post that it replies to, and of its thread. */
  reply: Reply | null;
  /** The answers to it, if it is the first post of a thread. */
  replies: RepliesView;
  /** The reactions to it. */
  reactions: Array<ReactionView>;
  /** When its author deleted it. Its text must not be shown then. */
  deleted_at: string | null;
  /**
   * Whether this device has erased it after its deletion. Its event then has no content, so the signature no longer
   * verifies.
   */
  is_erased?: boolean;
  /** When it disappears. */
  expires_at?: string;
  /**
   * Whether it has no end although the topic had a timer when it was written. Its writer's device had not heard of
   * the timer, or runs an older version. A `post` event does not have it.
   */
  has_missed_timer?: boolean;
  /** Its latest edit. */
  edited: EditedView | null;
  /** When the user bookmarked it. */
  bookmarked_at: string | null;
  /** The post that it quotes. */
  quote: QuoteView | null;
  /** Its files; none if it was deleted. */
  files?: Array<FileView>;
  /** The URLs of its files on other servers, to be shown as text and never loaded; none if it was deleted. */
  external_files?: Array<string>;
  /** The post that it replies to. A subscription's `post` event never has this field. */
  parent?: ParentView;
  /**
   * How many people have received it with its latest edit or deletion, if this device wrote that last version. A
   * subscription's `post` event never has this field.
   */
  delivery?: DeliveryView;
  /** The role of its author, if the topic has a founder. */
  role?: CircleRole;
  /** The founder or moderator who has hidden this post or its author. */
  hidden_by?: AuthorView;
  /**
   * The earlier topic in which it was written, if the present topic has replaced that one. Such a post can only be
   * read.
   */
  earlier_topic_id?: TopicId;
  /**
   * Whether this device wrote it in a topic that has since been replaced, and nobody has confirmed it. The node no
   * longer tries to deliver it.
   */
  is_undelivered?: boolean;
  /**
   * Whether a thief may have written or edited it.
   *
   * A stolen device signs in its user's name. This is set if the author is an owner who has recreated the topic
   * after a theft, and the post arrived after they reported that. Never show it as the reader's own. A
   * subscription's `post` event never has this field.
   */
  is_doubtful?: boolean;
};

/** Posts of a topic, newest first. */
export type Posts = {
  /** The topic. */
  topic: TopicView;
  /** Its posts. */
  posts: Array<PostView>;
  /**
   * Unread posts that arrived late, and so are older than this page. They come oldest first, up to the same limit,
   * and only with the newest page of an unfiltered query. Absent if there are none.
   */
  earlier?: Array<PostView>;
};

/** Who is online and who is typing. Neither is shared in public topics. */
export type PresenceView = {
  /** The other people whom this device has ever seen online in a joined private topic. */
  people: Array<PersonPresence>;
  /** This person's other devices that are online in such a topic. */
  own_devices: Array<PeerId>;
  /** The other people who are typing, without muted ones. */
  typing: Array<TypingView>;
  /** Whether this device sends and shows typing indicators. */
  shares_typing: boolean;
  /** How far the others have read this person's posts. Empty unless this device shares read marks. */
  read: Array<ReadView>;
  /** Whether this device sends and shows read marks. */
  shares_reading: boolean;
};

/** The resources that a node's process uses. A field is `None` if the system does not report it. */
export type ProcessView = {
  /** Resident memory. */
  memory_bytes: number | null;
  /** Processor time since its start. */
  cpu_ms: number | null;
};

/** The name and description that an author has published. */
export type ProfileView = {
  /** Who, and how they want to be called. */
  author: AuthorView;
  /** Their description of themselves. */
  about: string | null;
};

/** How far an operation is. */
export type ProgressView = {
  /** The current step. */
  step: Step;
  /** The bytes, topics or messages of this step that are done. */
  done: number;
  /** How many the step has. */
  total: number;
  /** The three words that both devices of a pairing show, while the user can compare them. */
  words?: string;
};

/** A browser's subscription to notifications (RFC 8030). */
export type PushForm = {
  /** The address at its push service. */
  endpoint: string;
  /** Its public key, in base64url. */
  p256dh: string;
  /** Its authentication secret, in base64url. */
  auth: string;
  /** The language of the notifications. */
  language: Language;
  /** Whether they show the text of a post. */
  with_text: boolean;
  /** Whether a later push message can replace or close a notification. Safari cannot, and shows each as a new one. */
  can_withdraw: boolean;
};

/** The answer of a push service to a message. */
export type PushOutcome = {
  /** When it came. */
  at: string;
  /** Why the service did not take the message, in English; `None` if it did. */
  error: string | null;
};

/** A quoted post. */
export type QuoteView = {
  /** The id of the quoted post. */
  id: EventId;
  /** What the author of the quote says about it; empty for a repost, which adds no text. */
  words: string;
  /** The topic from which it comes, if that is another one. */
  from: TopicName | null;
  /**
   * The quoted post, without any post that it quotes in turn. `None` if this device does not have it, or if the
   * reader has muted its author.
   */
  post: PostView | null;
  /** Whether the reader has muted its author. */
  is_muted: boolean;
  /** The founder or moderator who has hidden the quoted post or its author. Then `post` is `None`. */
  hidden_by?: AuthorView;
};

/** How far one of the user's posts has been delivered. The user's other devices never count as recipients. */
export type Reach = "waiting" | "somebody" | "everybody";

/** How often one reaction was given to a post. */
export type ReactionView = {
  /** The emoji or word. `+` means a like. */
  content: string;
  /** By how many authors. */
  count: number;
  /** The id of the user's own reaction, with which it can be deleted. */
  own: EventId | null;
  /** The first 20 of those authors, by key. */
  by?: Array<AuthorView>;
};

/** A request for a page of posts. */
export type ReadQuery = {
  /** The topic to read. */
  topic: TopicRef;
  /** The most posts to return, up to `PAGE_POSTS_MAX`. */
  limit: number;
  /** Only posts before this point. `None` asks for the newest. */
  before: Before | null;
  /** Only posts of this author. */
  author: AuthorId | null;
  /** Only the first posts of threads, and answers to posts that are not here. */
  roots: boolean;
};

/** How far somebody has read this person's posts in a topic. */
export type ReadView = {
  /** Where. */
  topic_id: TopicId;
  /** Who. */
  person: AuthorId;
  /** When the newest post or edit that they have read was written. */
  until: string;
};

/** The outcome of a step of discovery, such as a search, a dial or the publication of a record. */
export type Reason =
  | {
    "kind": "found";
    count: number;
  }
  | {
    "kind": "empty_ticket"
  }
  | {
    "kind": "none_remembered"
  }
  | {
    "kind": "nobody_on_lan"
  }
  | {
    "kind": "strangers_on_lan"
  }
  | {
    "kind": "no_record"
  }
  | {
    "kind": "none_configured"
  }
  | {
    "kind": "switched_off"
  }
  | {
    "kind": "mdns_switched_off"
  }
  | {
    "kind": "reached";
    peers: Array<PeerId>;
  }
  | {
    "kind": "published"
  }
  | {
    "kind": "published_at";
    after_ms: number;
  }
  | {
    "kind": "slot_shows_another"
  }
  | {
    "kind": "not_in_directory"
  }
  | {
    "kind": "read_back_at";
    after_ms: number;
  }
  | {
    "kind": "not_needed"
  }
  | {
    "kind": "rate_limited"
  }
  | {
    "kind": "not_published";
    why: Reason;
  }
  | {
    "kind": "joined";
    after_ms: number;
  }
  | {
    "kind": "did_not_join"
  }
  | {
    "kind": "not_in_topic"
  }
  | {
    "kind": "timed_out"
  }
  | {
    "kind": "unreachable";
    why: Reason;
  }
  | {
    "kind": "failed";
    why: Reason;
  }
  | {
    "kind": "no_answer";
    secs: number;
  }
  | {
    "kind": "not_a_key"
  }
  | {
    "kind": "this_node"
  }
  | {
    "kind": "no_address"
  }
  | {
    "kind": "address_timed_out"
  }
  | {
    "kind": "connection_refused"
  }
  | {
    "kind": "restarted"
  }
  | {
    "kind": "other_protocol"
  }
  | {
    "kind": "protocol_broken";
    peer: PeerId;
    why: Reason;
  }
  | {
    "kind": "meeting_failed";
    why: Reason;
  }
  | {
    "kind": "out_of_turn"
  }
  | {
    "kind": "long_frame";
    bytes: number;
  }
  | {
    "kind": "stream_ended"
  }
  | {
    "kind": "connection_failed";
    why: Reason;
  }
  | {
    "kind": "not_joined"
  }
  | {
    "kind": "network_closed"
  }
  | {
    "kind": "no_interface"
  }
  | {
    "kind": "no_multicast";
    why: Reason;
  }
  | {
    "kind": "no_dht_node"
  }
  | {
    "kind": "no_dht_node_near"
  }
  | {
    "kind": "place_taken"
  }
  | {
    "kind": "refused_by_dht";
    why: Reason;
  }
  | {
    "kind": "dht_closed"
  }
  | {
    "kind": "other";
    text: string;
  };

/** The members who have received one of the user's events, and those who have not. */
export type ReceiptsView = {
  /** The count. `None` unless the event was written on this device, because receipts go only to the writing device. */
  delivery: DeliveryView | null;
  /** The other members, in the order in which they confirmed it. Empty in a public topic. */
  recipients: Array<RecipientView>;
};

/** Another member, and whether they have received the user's event. */
export type RecipientView = {
  /** Who. */
  author: AuthorView;
  /** Whether one of their devices has confirmed it. */
  has_it: boolean;
  /** Whether their read mark covers the post and its latest edit. Absent if not. */
  has_read?: boolean;
  /** When the first of their devices confirmed it. `None` if none has, or if an older version stored the receipt. */
  at: string | null;
};

/** A joined topic whose owner has recreated it. */
export type RecreatedTopic = {
  /** Its name on this device. */
  topic: TopicName;
  /** Its id. */
  topic_id: TopicId;
};

/** A file that cannot be sent. */
export type RefusedFile = {
  /** Its safe name. */
  name: string;
  /** Why. */
  error: AppError;
};

/** Why a relay or a file server cannot be used at the moment. Its words follow the server's name and a colon. */
export type RelayError =
  | {
    "kind": "not_allowed"
  }
  | {
    "kind": "fake_address"
  }
  | {
    "kind": "switched_off"
  }
  | {
    "kind": "unreachable";
    detail: string;
  }
  | {
    "kind": "closed"
  }
  | {
    "kind": "silent"
  }
  | {
    "kind": "refused";
    detail: string;
  }
  | {
    "kind": "rate_limited"
  }
  | {
    "kind": "not_kept"
  }
  | {
    "kind": "keeps_overwritten"
  }
  | {
    "kind": "flooding"
  }
  | {
    "kind": "clock_differs"
  };

/** The URL of a Nostr relay. Its path may be a secret, so `Debug` shows only the host. */
export type RelayUrl = string;

/** Where the connection to a relay stands, by which members behind NATs are reached. */
export type RelayView = {
  /** Whether relays are used. */
  enabled: boolean;
  /** Whether the node is connected to one. */
  connected: boolean;
  /** Whether a relay has limited how fast this node sends, in the last five minutes. */
  limited: boolean;
};

/** A recreated topic, and which members of the old one have joined it. */
export type RemadeView = {
  /** The new topic. */
  topic: TopicName;
  /** Its id. */
  topic_id: TopicId;
  /**
   * The members of the old topic who have not joined the new one, except those for whom the owner has stopped
   * waiting.
   */
  missing: Array<AuthorView>;
  /** The id of the old topic; `None` in a checklist line that a device stored before 0.5.0. */
  old_topic_id: TopicId | null;
  /** Whether the old topic has stopped on this device, so that nothing is left to do. */
  is_finished: boolean;
  /** Those of the missing whom this device did not know when the theft was reported. The thief may have invited them. */
  newcomers: Array<AuthorView>;
  /**
   * The people who were members when the theft was reported, and are out of the old topic now. The thief may have
   * removed them, or the owner did after her backup. The new topic does not wait for them.
   */
  removed?: Array<AuthorView>;
  /**
   * The members who have joined, each with the safety words to compare before they move. Only `topic.remake` fills
   * it.
   */
  joined: Array<JoinedView>;
  /**
   * Up to 100 keys of the key-value store whose last change was not copied, because the thief may have made it. Only
   * `topic.remake` fills it.
   */
  doubtful_entries: Array<string>;
};

/** A device that was removed. */
export type RemovedDeviceView = {
  /** Its endpoint. */
  peer_id: PeerId;
  /** Its last name. */
  name: string | null;
  /** Whether the user said that nobody can get into it. */
  is_wiped: boolean;
  /** Whether it is a limited device that has always reported that it holds no topic's owner key. */
  has_no_owner_keys: boolean;
};

/** A direct message that replaces one whose keys a thief has. */
export type RenewedTalkView = {
  /** The other person, who asks the user for the words before they accept. */
  with: AuthorView;
  /** The five safety words of the request. */
  words: string;
};

/** The warning in a topic whose owner has recreated it. Nothing can be written there until the user moves or stays. */
export type ReplacedView = {
  /** The owner who has recreated it. The thief can sign in the owner's name too, so the warning itself may be forged. */
  by: AuthorView;
  /** The new topic; `None` until this person has joined it. */
  new_topic: TopicName | null;
  /** Its id. */
  new_topic_id: TopicId | null;
  /**
   * Whether the user has moved. The owner's node keeps the old topic running after that, until all members have
   * joined the new one.
   */
  has_moved: boolean;
  /** A topic to which the owner has invited this person, and that has not let them in yet. */
  waits_for?: TopicName;
};

/**
 * How this device replaces a stolen key in one topic. The checklist that follows a theft shows this in place of the
 * manual steps (`Cure`).
 */
export type Replacement =
  | {
    "what": "remake";
    /** The new topic; `None` until it is made. */
    remade: RemadeView | null;
  }
  | {
    "what": "returning";
    /** Whether the membership log names no other person. If nobody ever joined, only the user can end the wait. */
    is_alone: boolean;
  }
  | {
    "what": "fetch_owner_key"
  }
  | {
    "what": "phone";
    /** Who can confirm it: the admins, or the owner for an admin. */
    people: Array<AuthorView>;
    /** The five safety words of the request. */
    words: string;
  };

/** The old topic that a recreated one replaces. */
export type ReplacesView = {
  /** The old topic. */
  topic: TopicName;
  /** Its id. */
  topic_id: TopicId;
  /** What the user has chosen. */
  state: MoveState;
  /**
   * The time from which messages of the old topic may be missing, if this device moved without having synced the old
   * topic since the owner announced the new one.
   */
  missing_since?: string;
};

/** The answers in a thread, without deleted ones and those of muted authors. */
export type RepliesView = {
  /** How many, up to `REPLIES_COUNTED_MAX`. */
  count: number;
  /** When the newest was written, by its author's clock. */
  last_at: string | null;
  /** By whom. */
  last_by: AuthorView | null;
};

/** Which post another one answers (NIP-10). */
export type Reply = {
  /** The first post of the thread. */
  root: EventId;
  /** The post that is answered: the root itself for a direct answer. */
  parent: EventId;
};

/** An invite to a private topic, or a request for a direct message, that waits for the user's answer. */
export type RequestView = {
  /** The event by which they ask. */
  id: EventId;
  /** Who. */
  by: AuthorView;
  /** The topic that both share, through which it came. */
  topic: TopicName;
  /** The id of that topic. */
  topic_id: TopicId;
  /** The name of the topic to join; `None` for a direct message. */
  invited_to: TopicName | null;
  /** The title that an admin has given that topic, as the invite claims it. */
  invited_to_title?: string;
  /** When it came. */
  at: string;
  /** When it expires. */
  expires_at: string;
  /**
   * Whether the sender is no stranger: the request came through a private topic, or the user has replied to them
   * there or has a direct message with them.
   */
  is_known: boolean;
  /**
   * The five safety words to compare with the sender by voice, if the two already have a direct message.
   *
   * A request for another one could come from a thief with the sender's stolen device. So `request.accept` refuses
   * it, and only the request `talk` accepts it.
   */
  anew_words: string | null;
  /** Their newest message, if they ask for their first direct message with the user through a private topic. */
  message?: FirstMessage;
  /** All first messages that came with it, oldest first, including those that the user wrote on another device. */
  lines?: Array<FirstLine>;
  /** Their role, if the topic through which it came has a founder. */
  role?: CircleRole;
};

/** What somebody may do in a private topic. */
export type Role = "owner" | "admin" | "member";

/** A person's role before and after a change. */
export type RoleChange = {
  /** Who. */
  author: AuthorView;
  /** Their role now. */
  from: CircleRole;
  /** Their role after the change. */
  to: CircleRole;
};

/** An invite or a request for a direct message that the user has sent, and whose receipt is not confirmed. */
export type SentRequestView = {
  /** To whom. */
  to: AuthorView;
  /** The private topic or direct message to which it invites. */
  topic: TopicName;
  /** Its id. */
  topic_id: TopicId;
  /** Whether that is a direct message. */
  is_talk: boolean;
  /** The shared topics through which it is sent. */
  through: Array<TopicId>;
  /** Whether the node has stopped sending it: after 90 days, or because it has no way to. */
  is_undelivered: boolean;
  /**
   * Whether it is held back because a stolen device may still read every topic that the two share, and a thief could
   * then use the invite. It is sent as soon as one of those topics is safe.
   */
  waits_for_safe_topic?: boolean;
};

/** A reaction, an edit or a deletion that the user has just sent. */
export type SentView = {
  /** Its id. */
  id: EventId;
  /** To how many peers it was sent, and how many have confirmed it. */
  state: PostState;
};

/** Only what is to be changed. */
export type SettingsChange = {
  theme?: Theme;
  language?: Language;
  notifications?: boolean;
  enter_posts?: boolean;
  text_size?: number;
  single_keys?: boolean;
  notification_text?: boolean;
  show_entries?: boolean;
  keep_running?: boolean;
  /** Not kept in a file of the profile. */
  start_at_login?: boolean;
  network_mode?: NetworkMode;
  dht?: boolean;
  mdns?: boolean;
  known_peers?: boolean;
  bootstrap?: Array<string>;
  peers?: Array<string>;
  files_fetch?: FetchSetting;
  files_carry?: boolean;
  files_bytes_max?: number;
  /** `true` removes the quota that the user has set. */
  files_quota_is_default?: boolean;
  /** Empty for none. */
  app_url?: string;
};

/** What the window shows of all settings. */
export type SettingsView = {
  /**
   * Which help from strangers the node uses. This and the next eight are kept in the
   * configuration, and act at the next start of the node.
   */
  network_mode: NetworkMode;
  /** Whether members are looked for on the Mainline DHT. */
  dht: boolean;
  /** Whether members are looked for on the local network. */
  mdns: boolean;
  /** Whether remembered peers are dialled. */
  known_peers: boolean;
  /** Nodes that are dialled when nothing else helped: `<endpoint id>@ADDR`. */
  bootstrap: Array<string>;
  /** Peers that are dialled at once: `<endpoint id>@ADDR`. */
  peers: Array<string>;
  /** Which files are fetched without being asked. */
  files_fetch: FetchSetting;
  /** Whether small files are fetched because their author asks for it. */
  files_carry: boolean;
  /** The bytes that files may take; 0 for no ceiling, and while none is set. */
  files_bytes_max: number;
  /** Whether the user has set no quota for files, so that those of private topics stay. */
  files_quota_is_default: boolean;
  /** The origin of the app's host; empty without one. */
  app_url: string;
  /** Keys that the environment or the command line sets, above the file. */
  fixed: Array<string>;
  /** Whether a changed setting waits for the next start of the node. */
  needs_restart: boolean;
  /** Whether the desktop shows the icon in its tray. */
  has_tray: boolean;
  /** Whether the program starts when its user logs in; `None` where that cannot be set here. */
  start_at_login: boolean | null;
  /** The configuration file. */
  config_path: string;
  /** The folder of the logs. */
  log_dir: string;
  /** The folder of the profile. */
  data_dir: string;
  /** Program version. */
  version: string;
  /** Light or dark. */
  theme: Theme;
  /** Its language. */
  language: Language;
  /** Whether the desktop shows notifications. */
  notifications: boolean;
  /** Whether Enter posts. */
  enter_posts: boolean;
  /** How large the text is, in percent. */
  text_size: number;
  /** Whether single letters act in the timeline. */
  single_keys: boolean;
  /** Whether a notification shows the text of its post. */
  notification_text: boolean;
  /** Whether a topic offers Entries before it has one. */
  show_entries: boolean;
  /** Whether the program runs on in the tray when its window is closed. */
  keep_running: boolean;
  /** Whether the user has decided what closing the window does. */
  was_asked_before_closing: boolean;
  /** Whether name and topics were chosen once. */
  is_started: boolean;
};

/** The title or the description of a private topic, which all members see. */
export type SharedTextView = {
  /** The text, which is never empty. */
  text: string;
  /** The admin who set it. */
  by: AuthorView;
  /** The id of the write that set it. */
  revision: EventId;
};

/** How far a browser has come with signing in. */
export type SignIn =
  | {
    "state": "asking";
    /** The three words that both screens show. */
    words: string;
    /** The secret with which the page asks for the answer. */
    claim: string;
    /** The name of the node's device. */
    node_name: string | null;
  }
  | {
    "state": "signed_in";
    /** The other half of the session, for the page's storage. */
    token: string;
  };

/**
 * An event as it came: shaped like one and within the limits, but with a signature that
 * nobody has checked yet.
 * In JSON it is the object of NIP-01.
 */
export type SignedEvent = {
  /** SHA-256 of the canonical form. */
  id: EventId;
  /** Who signed it. */
  pubkey: AuthorId;
  /** Seconds since the Unix epoch. */
  created_at: number;
  /** 1 or 9 for what is shown as a post. */
  kind: number;
  /** Each tag as its list of strings. */
  tags: Array<Array<string>>;
  /** The text. */
  content: string;
  /** The author's signature (BIP-340), in hexadecimal digits. */
  sig: string;
};

/** A path of discovery. */
export type SourceKind = "ticket" | "known" | "mdns" | "dht" | "manual" | "bootstrap";

/** Where one path of discovery stands, as data. */
export type SourceReasons = {
  /** Where it stands. */
  state: SourceState;
  /** What came of it; nothing if nothing has. */
  result: Array<Reason>;
};

/** Where a source of members stands. */
export type SourceState =
  | {
    "kind": "not_configured"
  }
  | {
    "kind": "off"
  }
  | {
    "kind": "found_at";
    after_ms: number;
  }
  | {
    "kind": "listening"
  }
  | {
    "kind": "waits"
  }
  | {
    "kind": "not_needed"
  }
  | {
    "kind": "asking"
  }
  | {
    "kind": "asking_since";
    after_ms: number;
  }
  | {
    "kind": "not_tried"
  }
  | {
    "kind": "tried_at";
    after_ms: number;
  };

/** Where one path of discovery stands. */
export type SourceView = {
  /** Which path. */
  source: SourceKind;
  /** Whether the configuration has it on. */
  enabled: boolean;
  /** In English: "tried at 0.0 s", "listening", "waits". */
  state: string;
  /** In English: what came of it. */
  result: string;
  /** Both as data. `None` from a node of another version. */
  reasons?: SourceReasons;
};

/** Nothing that others hold is stored, nor fetched, until the store takes it again. */
export type StalledView = {
  /** What is wrong with it. */
  reason: StoreTrouble;
  /** Since when. */
  since: string;
};

/** Whether this device belongs to a private topic. */
export type Standing = "waiting" | "in" | "out" | "left" | "invite_ended" | "invite_withdrawn" | "invite_used" | "full" | "false_ticket" | "unsigned";

/** The status of a node, or of a profile whose node does not run. */
export type StatusView = {
  /** Program version. */
  version: string;
  /** Name of the profile. */
  profile: string;
  /** The user. */
  author: AuthorView;
  /** This node's endpoint id. */
  peer_id: PeerId;
  /** Where the secrets are. */
  key_store: KeyStore;
  /** Process that runs the node; `None` while none runs. */
  pid: number | null;
  /** How long it has been running. */
  uptime_ms: number;
  /** Local UDP sockets. */
  listen: Array<string>;
  /** Where others may reach this node: `ip:port`, or a relay's URL. */
  addresses: string[];
  /** Joined topics. */
  topics: Array<TopicView>;
  /** The ways of finding members. */
  discovery: DiscoveryView;
  /** What is known about this machine's clock, from the topic in which the most members have reported their time. */
  clock: ClockView;
  /**
   * Another process that uses the keys of this profile, if one was seen. That happens when the profile's folder was
   * copied, and both copies run.
   */
  other_copy: OtherCopyView | null;
  /** The amount of data that the connections have carried. */
  traffic: TrafficView;
  /** The memory and processor time that the node uses. */
  process: ProcessView;
  /** The problems that the node found in its machine and its environment when it started. */
  warnings?: Array<CheckView>;
};

/** A step of a backup, a restore, a pairing or an export. */
export type Step = "waiting" | "copying" | "writing" | "checking" | "restoring" | "asking" | "adding" | "topics" | "exporting";

/** A device that its person has removed from one topic, and that can still read another. */
export type StillInView = {
  /** The topic that the device can still read. */
  topic: TopicName;
  /** Its id. */
  topic_id: TopicId;
  /** Whose device it is. */
  person: AuthorView;
  /** The device's endpoint id. */
  peer_id: PeerId;
  /** A topic in which it was removed. */
  removed_in: TopicName;
};

/** What keeps a store from taking events, as far as a person can mend it. */
export type StoreTrouble = "disk_full" | "disk_low" | "read_only" | "database";

/** Whose clock is probably wrong. */
export type Suspect = "ours" | "theirs" | "unclear";

/** A mailbox after relays were added. */
export type SwitchedOnView = {
  /** The mailbox. */
  mailbox: MailboxView;
  /** The suggested relays that were tried, and failed. */
  unfit: Array<UnfitRelay>;
};

/** The other person in a direct message, and the state of the conversation. */
export type TalkView = {
  /** Who. */
  with: AuthorView;
  /** Whether they have joined; `None` while no node is running. */
  has_come: boolean | null;
  /** Whether either has left it, or somebody else has used its invite. The request `talk` then founds a new one. */
  is_over: boolean;
  /**
   * Whether it is over because the other person has lost every device that had access to it. It resumes if this node
   * meets a device that they have restored from a backup.
   */
  has_lost_device?: boolean;
  /**
   * The five safety words of the request, which the two can compare by voice. They are present until the other
   * person has joined. That person is shown them too if the two had a direct message before.
   */
  words: string | null;
  /** The newest message that came with their request, until the posts of the direct message have arrived. */
  message?: FirstMessage;
  /** The first messages of both people whose posts are not on this device yet, oldest first. */
  lines?: Array<FirstLine>;
  /**
   * The other person's first messages in the direct messages that this one has replaced, if their posts never
   * arrived. They come oldest first.
   */
  earlier_lines?: Array<FirstLine>;
  /**
   * Why the user's messages stay on this device until the other person has joined. `None` if they do not, and while
   * no node is running.
   */
  hold?: Hold;
  /**
   * Whether it has not opened yet, and can do so through the mailbox while the two are never online together. Absent
   * if not, and while no node is running.
   */
  opens_by_mailbox?: boolean;
};

/** Light or dark. */
export type Theme = "light" | "dark" | "system";

/** What a ticket claims. Anybody could have written it. */
export type TicketPreview = {
  /** The name of the topic. */
  topic: TopicName;
  /** That name as the founder typed it, if that differs. */
  spelling?: string;
  /** The title that an admin has given the topic, if it has one. */
  title?: string;
  /** Who invites, with the name by which this device knows them. */
  inviter: AuthorView;
  /** Whether it is for one person. */
  once: boolean;
  /** When it expires; `None` if it never does. */
  expires_at: string | null;
  /** The five safety words, to compare by voice. The inviter sees the same ones if nobody has replaced the ticket. */
  words: string;
  /** The relays of the inviter's mailbox. After `topic.accept`, `mailbox.answer` accepts or declines them. */
  relays?: Array<RelayUrl>;
  /**
   * Whether only the device that made the invite can let somebody in by it. It does so through those relays, or
   * at a meeting.
   */
  is_kept?: boolean;
  /** Whether the end of the invite is missing or changed. It then works only at a meeting. */
  is_cut?: boolean;
  /**
   * A topic in which the inviter has said that they recreated it. The invite is probably to its replacement, so a
   * front end asks once whether to join and to move, and then calls `topic.agree_to_move`.
   */
  replaces?: RecreatedTopic;
};

/** A ticket that was made just now. It is a secret. */
export type TicketView = {
  /** The text to hand over. */
  ticket: string;
  /** The id of the invite. */
  id: EventId;
  /** Whether it is for one person. */
  once: boolean;
  /** When it expires; `None` if it never does. */
  expires_at: string | null;
  /** The five safety words, which the invited person sees too. The two compare them by voice. */
  words: string;
  /**
   * Whether any member who is online can let the invited person in. If not, only the devices that the ticket names
   * can. It is set for an invite that expires and is not kept.
   */
  has_meeting_place: boolean;
  /**
   * Whether it is *kept*: it stays out of the log, and this device lets the person in when it next runs, through the
   * mailbox. That is so for an invite for one person in a topic with a mailbox.
   */
  is_kept?: boolean;
};

/** A setting of the timer. */
export type TimerView = {
  /** The lifetime of new messages; 0 if the timer was switched off. */
  duration_ms: number;
  /** The member who chose it. */
  by: AuthorView;
  /** The id of the key-value write that set it. */
  revision: EventId;
  /** In a `timer_change`: those of the user's latest posts that have missed a timer, newest first. */
  missed_posts?: Array<EventId>;
};

/** A file, and a topic for which this device has stored it. */
export type TopicFile = {
  /** The topic. */
  topic_id: TopicId;
  /** The file. */
  file: FileId;
};

/**
 * Identifies a topic on this node for as long as it exists: in the database, and in what people and
 * programs see. The network knows the topic by its `SwarmId`.
 */
export type TopicId = string;

/**
 * The normalised name of a public topic: Unicode NFC, case-folded, without surrounding white
 * space, each run of white space inside one space (a Japanese keyboard types U+3000), 1 to 64
 * characters, without control characters and without invisible ones. One leading `#` is dropped,
 * and a full-width one is the same. The selectors U+FE0E and U+FE0F, which choose between two
 * pictures of a sign, are dropped.
 *
 * Names that were joined before the last two rules are in their [earlier form](Self::kept): the
 * topic's keys derive from it.
 */
export type TopicName = string;

/** The photo of a private topic. */
export type TopicPhoto = {
  /** Of which topic. */
  topic_id: TopicId;
  /** The picture. */
  photo: TopicFile;
};

/** A person's choices for one topic. */
export type TopicPreferences = {
  /** The topic. */
  topic_id: TopicId;
  /** Whether it is muted on all devices. A muted topic never notifies. */
  is_muted: boolean;
  /** When the mute ends. Absent if it has no end, or if the topic is not muted. */
  muted_until?: string;
  /** Which posts notify on this device. */
  notify: NotifyLevel;
};

/**
 * A topic as it is named on a command line: a name with or without `#`, or `id:` and at least
 * eight hexadecimal digits of its id. A name may begin with `id:` too; with `#` before it a text is
 * always a name.
 */
export type TopicRef = string;

/** The disk space that a topic takes, and its quota. */
export type TopicRoom = {
  /** The name of the topic. */
  topic: TopicName;
  /** The space that it takes. */
  stored: string;
  /** Its quota. */
  most: string;
};

/** A topic that the profile has joined. */
export type TopicView = {
  /** Name. */
  name: TopicName;
  /** Id. */
  id: TopicId;
  /** Who may join. */
  visibility: Visibility;
  /** Whether it is a private topic that machines join by its name and a shared secret. Absent if not. */
  has_shared_secret?: boolean;
  /** The number of a private topic's present epoch, the period in which its members use one secret. */
  epoch: Epoch;
  /**
   * Whether this device is a member of the private topic, waits to be let in, or is out; `None` in a public topic,
   * and while no node is running.
   */
  standing?: Standing;
  /** The wait of this device after it has accepted an invite. A direct message has none. */
  joining?: JoiningView;
  /** What has become of the topic's invites, if the user has to know anything. */
  invite_news?: InviteNewsView;
  /** The other person and the state of the conversation, if it is a direct message. */
  talk?: TalkView;
  /** The warning that its owner has recreated it; absent if there is none. */
  replaced?: ReplacedView;
  /** The old topic, if this one was recreated to replace it; absent otherwise. */
  replaces?: ReplacesView;
  /**
   * Its mailbox, the Nostr relays at which messages wait for offline members. Absent if this device uses no relay
   * for it, and nobody proposes one.
   */
  mailbox?: MailboxView;
  /** The timer after which new messages disappear; absent while it is off. */
  timer?: TimerView;
  /** The last change of the timer, if another device made it and the user has not seen it here. */
  timer_change?: TimerView;
  /** How many messages from this device disappeared before every member had confirmed them. Absent if there are none. */
  expired_unconfirmed?: number;
  /** The founder whom the user follows in a public topic. */
  founder?: AuthorView;
  /** The id of the circle topic, which has only the events of the people whom that founder has approved. */
  circle_id?: TopicId;
  /**
   * The title to show: the user's nickname for it, or else the title that an admin has set, or else its name as it
   * was spelled. For a direct message, the nickname or name of the other person.
   */
  title?: string;
  /** The title that the other members see, if the user has chosen another one. */
  original_title?: string;
  /** The title that an admin has given a private topic; absent if there is none. */
  shared_title?: SharedTextView;
  /** The description that an admin has given a private topic; absent if there is none. */
  description?: SharedTextView;
  /** Which posts cause a notification unless it is muted: the user's choice, or the default. */
  notify?: NotifyLevel;
  /** The newest post that is not deleted. Only the request `topic.list` fills it, and only for a private topic. */
  last_post?: PostView;
  /** The state of its connection; `None` while no node is running. */
  state: ConnectionState | null;
  /** Connected neighbours. */
  neighbours: number;
  /** Stored posts. */
  posts: number;
  /** Posts of others that have arrived since the topic was last read, and are not deleted. */
  unread: number;
  /** Whether the user has marked it as unread. Absent if not. */
  is_marked_unread?: boolean;
  /** How many of the unread posts arrived late, and so sort before a post that was already read. Absent if none did. */
  late?: number;
  /**
   * How many of the user's posts, edits, reactions and deletions are dated in the future by a wrong clock, and have
   * reached no member. The request `resend` sends them again with the present time. Absent if there are none.
   */
  dated_ahead?: number;
  /** When the newest post was written, by its author's clock. */
  last_post_at: string | null;
  /** The time before which this device has dropped events for lack of space. `None` while the whole history is kept. */
  complete_since: string | null;
  /** The approximate disk space that the events take. */
  stored_bytes: number;
  /** The part of `stored_bytes` that is taken by events from before `complete_since` which were kept all the same. */
  spared_bytes: number;
  /** The part of `stored_bytes` that the current entries, the profiles and the membership log take. */
  current_bytes: number;
  /** The quota for the recent events, which are `stored_bytes` without the two parts above. `None` if there is none. */
  ceiling_bytes: number | null;
  /** A hash of the topic's events, as last sent to the neighbours for comparison. `None` until one was sent. */
  fingerprint: string | null;
  /** How many members are known to have the same events as this device now; `None` while no node is running. */
  complete_with: number | null;
  /** The devices that are known to have the same events as this one now, sorted by id. */
  in_step: Array<InStepView>;
  /**
   * The devices that had the same events as this one at some time since the node started, but are not known to now.
   * Absent if there are none.
   */
  out_of_step?: Array<OutOfStepView>;
  /** Why the events of other people cannot be stored at the moment; `None` while they can. */
  stalled: StalledView | null;
  /** The limits that a public topic has reached; absent while it has reached none. */
  limits?: LimitsView;
  /** How this machine's clock compares with the clocks of the topic's members. */
  clock: ClockView;
  /** Counts of the events that were received, stored and refused. */
  counters: Counters;
  /** How fast posts arrive, and how much work is queued. Empty while no node is running. */
  flow: FlowView;
};

/** What a part of the node carried since it started. */
export type TrafficView = {
  /** Bytes of UDP that went out. */
  sent_bytes: number;
  /** Bytes of UDP that came in. */
  received_bytes: number;
};

/** Somebody who is typing. */
export type TypingView = {
  /** Where. */
  topic_id: TopicId;
  /** Who. */
  author: AuthorView;
};

/** A message from this device that some member has not confirmed. */
export type UnconfirmedMessage = {
  /** The post. */
  id: EventId;
  /** Its present text. */
  text: string;
  /** Up to eight of the members who have not confirmed it. */
  lacking: Array<AuthorView>;
  /** How many more have not. */
  unnamed?: number;
  /** Whether at least one member has confirmed it. */
  is_confirmed_by_any: boolean;
  /** When it disappears. */
  expires_at?: string;
};

/** The writes in one private topic that would be lost with this device. */
export type UndeliveredView = {
  /** The topic. */
  topic: TopicName;
  /** Its id. */
  topic_id: TopicId;
  /** How many messages, values and other changes from this device no other device is known to have. */
  count: number;
};

/** A relay that failed the test which a node runs before it uses one. */
export type UnfitRelay = {
  /** Its URL. */
  url: RelayUrl;
  /** Why. */
  error: RelayError;
};

/** Milliseconds since the Unix epoch, UTC. */
export type UnixMs = number;

/** Who may join a topic. */
export type Visibility = "public" | "private";

/** An unapproved person who has posted in a moderated topic. */
export type WaitingView = {
  /** Who. */
  author: AuthorView;
  /** How many posts they have written, all of which wait for the approval. */
  posts: number;
  /** The newest of those. */
  last_post: PostView;
  /** Whether a former moderator or an earlier founder had approved them. */
  was_member: boolean;
};

/** From where a browser should be able to reach the node. */
export type WebReach = "machine" | "network" | "anywhere";

/** What a label says. */
export type Word = "moderator" | "welcome" | "hide";

/** A problem or a remedy of the catalogue. */
export type Worded = {
  /** Its name in snake case. */
  kind: string;
  /** Its text. */
  words: Words;
};

/** One text in every language. */
export type Words = {
  /** In English. */
  en: string;
  /** In Japanese. */
  ja: string;
};

/** What the window may ask; every one may fail with an `AppError`. */
export type Commands = {
  /** Becomes the person on another device, by its ticket, at the first start. */
  accept_pairing: { args: { ticket: string }; result: AppState };
  /** Adds up to `room` files that the user chooses in the system's dialog. */
  attach_chosen: { args: { title: string; room: number }; result: Attached };
  /** Adds up to `room` files of the last drop, once. It adds none if one of them holds a secret. */
  attach_dropped: { args: { room: number }; result: Attached };
  /** The last backup, and a place for the next one. */
  backups: { args: Record<string, never>; result: BackupsView };
  /** Cancels either. */
  cancel_setup: { args: Record<string, never>; result: null };
  /** Changes settings; all of them, or none if one is refused. */
  change_settings: { args: { change: SettingsChange }; result: SettingsView };
  /** Looks whether the disk or the network is behind the cause that a topic shows. */
  check_cause: { args: { shown: Cause | null }; result: Conclusion };
  /** Looks at what a node needs. It asks for nothing and changes nothing. */
  check_device: { args: Record<string, never>; result: ChecksView };
  /** Shows the system's dialog for a file. Returns its path, or nothing if somebody closes it. */
  choose_file: { args: { title: string; purpose: FilePurpose; suggested: string }; result: string | null };
  /**
   * Lets the user choose a picture in the system's dialog, for `set_photo` or else `detach`. Returns null if
   * they close it.
   */
  choose_photo: { args: { title: string }; result: ChosenPhoto | null };
  /** Answers the question whether kukuri should keep running. Without a choice the window stays. */
  close_window: { args: { choice: CloseChoice | null }; result: null };
  /** Has Rust delete an own post if the program ends before the page does that, or cancels this. */
  delete_at_close: { args: { topic: TopicRef; id: EventId; is_pending: boolean }; result: null };
  /** Removes a file from its draft. */
  detach: { args: { n: number }; result: null };
  /** Deletes the profile and its secrets from this device. Returns the paths that stay. */
  erase_profile: { args: Record<string, never>; result: Array<string> };
  /** The author's key, sealed with this passphrase (ncryptsec). */
  export_key: { args: { passphrase: string }; result: string };
  /** The kind of the first secret in a text, even if it is damaged. It needs no open profile. */
  find_secret: { args: { text: string }; result: FoundSecret | null };
  /** Gives the new author a name and joins the first topics. */
  finish_first_start: { args: { name: string; topics: Array<string> }; result: AppState };
  /** How many peers are connected in one topic, or in any. */
  get_peer_count: { args: { topic: TopicRef | null }; result: number };
  /**
   * Makes a key that somebody has already (nsec, ncryptsec with its passphrase, hex) the author of a
   * profile that was never used.
   */
  import_key: { args: { key: string; passphrase: string | null }; result: AppState };
  /** Waits until the DHT has answered, at most 10 s. */
  init_dht_discovery: { args: Record<string, never>; result: DiscoveryView };
  /** Opens the profile: starts the node, or attaches to the one that runs. Again after `blocked`. */
  init_p2p: { args: Record<string, never>; result: AppState };
  /**
   * Keeps the keys of a new profile in a file in place of the keyring, and goes on. Without a
   * passphrase kukuri makes one and keeps it on this device.
   */
  keep_keys_in_file: { args: { passphrase: string | null }; result: AppState };
  /** Moves the owner key of a topic into a new file. */
  move_owner_key: { args: { topic: TopicRef; file: string; passphrase: string }; result: null };
  /** Opens a backup at the first start. Nothing changes yet. */
  open_backup: { args: { file: string; passphrase: string }; result: OpenedBackupView };
  /** Opens the folder of the profile in the file manager. */
  open_data_folder: { args: Record<string, never>; result: null };
  /** Opens a read-only copy of a picture, a video, sound, a PDF or plain text in the user's program for it. */
  open_file: { args: { topic: TopicRef; file: FileId; name: string }; result: null };
  /** Opens a web address or a phone number in the system's program for it. Anything else is refused. */
  open_link: { args: { address: string }; result: null };
  /** Opens the folder of the logs in the file manager. */
  open_log_folder: { args: Record<string, never>; result: null };
  /** Where the owner keys of this person's topics are. */
  owner_keys: { args: Record<string, never>; result: Array<OwnerKeyView> };
  /** Pairs this used profile again, by the ticket of another device of the same person. */
  pair_again: { args: { ticket: string }; result: null };
  /**
   * Adds the bytes that were pasted into the page. Without any it adds up to `room` copied files of the
   * clipboard, or else its picture.
   */
  paste_picture: { args: { room: number; bytes: Array<number> | null }; result: Attached };
  /** The bytes of a video or of sound in a draft. */
  play_draft: { args: { n: number }; result: ArrayBuffer };
  /** The bytes of a video, of sound or of a GIF in a private topic. */
  play_file: { args: { topic: TopicRef; file: FileId }; result: ArrayBuffer };
  /** Posts with files of a draft. Success frees their numbers, and a failure keeps them. */
  post_files: { args: { topic: TopicRef; text: string; reply_to: EventId | null; files: Array<FileChoice>; timer_ms: number | null }; result: PostView };
  /** Makes a request with the method and parameters of the control socket. */
  request: { args: { method: string; params: unknown }; result: unknown };
  /** Brings back the profile of the opened backup. The lost devices are removed. */
  restore_backup: { args: { lost: Array<PeerId>; loss: Loss }; result: AppState };
  /** Gives a private topic a new secret, which all members get. */
  rotate_topic_secret: { args: { topic: TopicRef }; result: null };
  /** Saves a file where the user says in the system's dialog. Returns false if they close it. */
  save_file: { args: { topic: TopicRef; file: FileId; name: string; title: string }; result: boolean };
  /**
   * Saves files in a folder that the user chooses in the system's dialog, and replaces none. Returns false if
   * they close it.
   */
  save_files: { args: { topic: TopicRef; files: Array<FileId>; title: string }; result: boolean };
  /**
   * Writes an invite into a new file in the folder for downloads, which only its user can read.
   * Returns the path.
   */
  save_invite: { args: { ticket: string }; result: string };
  /**
   * Sets the photo of a private topic, or the user's own, to a square of a chosen picture. Success frees its
   * number, and a failure keeps it.
   */
  set_photo: { args: { topic: TopicRef | null; n: number; crop: Crop }; result: null };
  /** The settings. */
  settings: { args: Record<string, never>; result: SettingsView };
  /** How far the backup is that is being opened, or the pairing, at the first start. */
  setup_progress: { args: Record<string, never>; result: ProgressView };
  /** Erases a profile whose passphrase is forgotten, and starts the program again. */
  start_over: { args: Record<string, never>; result: null };
  /** The secret in the files that were dropped on the window, once. */
  take_dropped: { args: Record<string, never>; result: DroppedFile | null };
  /** The link by which the program was opened, once. Its text may be an invite, which is a secret. */
  take_link: { args: Record<string, never>; result: string | null };
  /** Opens the file with the keys by its passphrase, and goes on. */
  unlock: { args: { passphrase: string }; result: AppState };
  /** Names or removes an admin with the owner key in a file. */
  use_owner_key: { args: { topic: TopicRef; file: string; passphrase: string; act: OwnerAct; person: AuthorId }; result: null };
};

/** What the window may listen to: it gives a channel, and is told over it. */
export type Channels = {
  /** From now on the window is told what happens, until it or the node is gone. */
  subscribe: { args: Record<string, never>; news: NewsBatch };
};

/** The methods that the command `request` takes. */
export type Requests = {
  /**
   * Tells all private topics that the user is using kukuri, or with `false` that they have stopped. It ends
   * by itself after 60 s.
   */
  "active": { args: { is_active: boolean }; result: null };
  /** The state of automatic backups; `None` while they are off. */
  "backup.auto": { args: Record<string, never>; result: AutoBackupView | null };
  /** Switches automatic backups off, and removes their key from the vault. The backups stay. */
  "backup.auto_off": { args: Record<string, never>; result: null };
  /**
   * Switches automatic backups on, into a subfolder of `folder`. The node makes the first one a few seconds
   * later. A new passphrase has at least 12 characters.
   */
  "backup.auto_on": { args: { folder: string; passphrase: string }; result: AutoBackupView };
  /** Starts to read a backup, or the newest in a folder, to see that it could be restored. It changes nothing. */
  "backup.check": { args: { file: string; passphrase: string }; result: OperationView };
  /** Ends the warnings of a missing backup, until the user makes one. */
  "backup.decline": { args: Record<string, never>; result: null };
  /** What a backup that was made at this time lacks. */
  "backup.lacks": { args: { since: UnixMs }; result: BackupLacks };
  /**
   * Starts a backup into a new file, which the node writes. The passphrase has at least 12 characters. With
   * `all_files` it also holds other people's files in public topics.
   */
  "backup.start": { args: { file: string; passphrase: string; all_files: boolean }; result: OperationView };
  /**
   * The private topics whose keys are on this device only, and in no backup that it has made. Empty while
   * automatic backups are on, and after `backup.decline`.
   */
  "backup.unsaved": { args: Record<string, never>; result: Array<TopicName> };
  /** Bookmarks a post. Returns whether it had no bookmark before. */
  "bookmark.add": { args: { topic: TopicRef; id: EventId }; result: boolean };
  /** The bookmarked posts in all topics, the newest bookmark first. */
  "bookmark.list": { args: BookmarkQuery; result: Array<BookmarkView> };
  /** Removes a bookmark. Returns the full id of its post. */
  "bookmark.remove": { args: { id: string }; result: EventId };
  /**
   * The founder, moderators, description and pinned posts of a public topic, and the reader's role; `None` without a
   * founder.
   */
  "community": { args: { topic: TopicRef }; result: CommunityView | null };
  /**
   * The people whom this person could approve on becoming the founder: those whom the previous founder had approved,
   * or else everybody who has posted.
   */
  "community.candidates": { args: { topic: TopicRef }; result: CandidatesView };
  /**
   * Makes a moderator an ordinary member, which voids their decisions. With `keeps_labels`, the founder first
   * repeats those decisions as their own.
   */
  "community.dismiss": { args: { topic: TopicRef; person: AuthorId; keeps_labels: boolean }; result: null };
  /** What would change if the founder ended a moderator's role. Nothing changes. */
  "community.dismissal": { args: { topic: TopicRef; person: AuthorId }; result: DismissalView };
  /**
   * Founds a community: makes this person the founder, welcomes `people`, and sets the description unless it is
   * blank. With `inherits`, it takes over the earlier founder's pins, hidden people and hidden posts, and also their
   * description unless `about` is given. With an `announcement`, it posts that text with a link that names the new
   * founder, if others have written in the topic. After a failure, it can be repeated.
   */
  "community.found": { args: { topic: TopicRef; people: Array<AuthorId>; about: string | null; announcement: string | null; inherits: boolean }; result: TopicView };
  /**
   * The other founders whom the user could follow in a public topic: those who have posted a link there that names
   * them as founder, or have approved the user. They are in the order in which they were first seen.
   */
  "community.founders": { args: { topic: TopicRef }; result: Array<FounderView> };
  /** The people and posts that hosts have hidden, the last hidden first. */
  "community.hidden": { args: { topic: TopicRef }; result: Array<HiddenView> };
  /** Hides a post, or shows it again. Only the founder and moderators may. */
  "community.hide_post": { args: { topic: TopicRef; id: EventId; is_hidden: boolean }; result: null };
  /**
   * Approves or hides people, which the founder and moderators may do, or names moderators, which only the founder
   * may. `word` says which. Returns how many got a new role.
   */
  "community.label": { args: { topic: TopicRef; people: Array<AuthorId>; word: Word }; result: number };
  /** The founder, the moderators, and then the members by name. */
  "community.members": { args: { topic: TopicRef }; result: Array<CircleMember> };
  /** Up to `limit` newcomers who have posted: former members first, then the newest. */
  "community.newcomers": { args: { topic: TopicRef; limit: number }; result: Array<WaitingView> };
  /** The items of the inbox about the reader's roles, and for a host about newcomers, newest first. */
  "community.news": { args: Record<string, never>; result: Array<CommunityNews> };
  /** Sets the description of a topic whose founder is this person. */
  "community.set_about": { args: { topic: TopicRef; about: string }; result: null };
  /** Follows a founder on all devices of this person, or with `None` goes back to the topic without moderation. */
  "community.set_founder": { args: { topic: TopicRef; founder: AuthorId | null }; result: TopicView };
  /**
   * Approves the first people as the founder. It overrules no moderator's decision, not even one that this device
   * has yet to receive.
   */
  "community.welcome_first": { args: { topic: TopicRef; people: Array<AuthorId> }; result: null };
  /** The people who share a private topic or a talk with the user, and those with a nickname, by key. */
  "contact.list": { args: Record<string, never>; result: Array<ContactView> };
  /** For each of these authors, whether they are a stranger, and who else has their name. */
  "contact.marks": { args: { authors: Array<AuthorView> }; result: Array<NameMark> };
  /** Gives a person a name on all devices of the user, or removes it. Nobody else sees it. */
  "contact.set_nickname": { args: { author: AuthorId; nickname: string | null }; result: null };
  /** Asks everybody to delete one of the user's events in the topic: a post or a reaction. */
  "delete": { args: { topic: TopicRef; id: EventId }; result: SentView };
  /** The user's devices, as the membership logs of the private topics list them. */
  "device.list": { args: Record<string, never>; result: OwnDevicesView };
  /**
   * Removes one of the user's devices from every private topic, now and later. `device.list` then has a checklist of
   * what is left to do. Unless the device was wiped, this also ends the sync between the user's devices, and signs
   * out every browser of this one.
   */
  "device.remove": { args: { peer_id: PeerId; loss: Loss }; result: DeviceRemovedView };
  /** Names this device, or another one of this person. */
  "device.rename": { args: { peer_id: PeerId | null; name: string }; result: null };
  /** The draft of a topic or of one of its threads: empty if it was cleared, `None` if there never was one. */
  "draft.get": { args: { topic: TopicRef; thread: EventId | null }; result: string | null };
  /** The drafts of all joined topics and their threads. */
  "draft.list": { args: Record<string, never>; result: Array<DraftView> };
  /** Saves a draft on this node. An empty text clears it, and erases it from the disk. */
  "draft.set": { args: { topic: TopicRef; thread: EventId | null; text: string }; result: null };
  /** Replaces the text of one of the user's posts. It may be empty if the post has files. */
  "edit": { args: { topic: TopicRef; id: EventId; text: string }; result: SentView };
  /** Explains how the topic's members were searched for, and why none is connected if that is so. */
  "explain": { args: { topic: TopicRef }; result: ExplainView };
  /**
   * Starts an export of a topic, or of all, into a new or empty folder. Whatever the client's scope, it holds what
   * the app would show the user. Without a node it sends no events, and `operation.list` has its progress.
   */
  "export.start": { args: { topic: TopicRef | null; folder: string; language: Language | null }; result: OperationView };
  /**
   * Begins or resumes fetching a file, and returns at once. `file` events follow. The node goes on after a restart,
   * until the file is here or `file.stop` is called. A stranger's file that was hidden until the user asked for it
   * is now shown.
   */
  "file.fetch": { args: { topic: TopicRef; file: FileId }; result: FileProgress };
  /** Removes a file from this device, which never fetches, shows or serves it again, whoever posts it. */
  "file.forget": { args: { topic: TopicRef; file: FileId }; result: FileProgress };
  /**
   * Forgets the files that an author has posted so far, except those that are kept or that somebody else has
   * posted too. Returns how many they are.
   */
  "file.forget_author": { args: { author: AuthorId }; result: number };
  /** The forgotten files, the last forgotten first. */
  "file.forgotten": { args: Record<string, never>; result: Array<ForgottenView> };
  /**
   * Sets whether a file is kept: never evicted to free space, and included in backups. A file that is to be kept is
   * fetched.
   */
  "file.keep": { args: { topic: TopicRef; file: FileId; is_kept: boolean }; result: FileProgress };
  /** The posts of a topic that have files, newest first, without those of muted authors. */
  "file.list": { args: { topic: TopicRef; limit: number; before: EventId | null }; result: Array<PostView> };
  /**
   * Tells the node that up to 256 files are on the screen. It fetches those that it may fetch without asking the
   * user, and `file` events follow. Files that no event names are left out.
   */
  "file.look": { args: { topic: TopicRef; files: Array<FileId> }; result: Array<FileProgress> };
  /**
   * The files that no other device is known to have, and that would be lost if `topic` were erased. Without `topic`,
   * those that would be lost with the whole profile. The topic may be one that was left.
   */
  "file.only_here": { args: { topic: TopicRef | null }; result: FileTotal };
  /** The user's files that only their device `peer_id` is known to have, and that would be lost with it. */
  "file.only_on": { args: { peer_id: PeerId }; result: FileTotal };
  /** Sets whether `file.look` fetches and shows the pictures of an author who is not a contact, on all devices. */
  "file.show_always": { args: { author: AuthorId; is_shown: boolean }; result: null };
  /** The authors for whom `file.show_always` is set. */
  "file.shown_authors": { args: Record<string, never>; result: Array<AuthorView> };
  /** Stops fetching a file. Its pieces stay. */
  "file.stop": { args: { topic: TopicRef; file: FileId }; result: FileProgress };
  /** Lets a forgotten file be fetched again. Returns whether it was forgotten. */
  "file.unforget": { args: { file: FileId }; result: boolean };
  /** The disk space that files use. */
  "file.usage": { args: Record<string, never>; result: FileUsage };
  /**
   * Posts the text and the files of a post in `into` as the user's own; with `file`, only that file.
   * `timer_ms` is the timer of `into` that the user was shown, 0 for none.
   */
  "forward": { args: { topic: TopicRef; id: EventId; into: TopicRef; file: FileId | null; to_public: boolean; with_location: boolean; timer_ms: number | null }; result: PostView };
  /** What others have addressed to the user in all joined topics, newest first: mentions, answers and reactions. */
  "inbox": { args: InboxQuery; result: Array<InboxItemView> };
  /** Marks items of the inbox as read on all devices: these, and all that arrived up to `until`. */
  "inbox.mark_read": { args: { ids: Array<string>; until: UnixMs | null }; result: null };
  /** The current write of a key, even if it is a deletion or has expired. `None` if the key was never written. */
  "kv.get": { args: { topic: TopicRef; key: EntryKey }; result: EntryView | null };
  /**
   * The writes to a key: the current one first, then those that it replaced, newest first. It has at least those of
   * the last 30 days, and at most `PAGE_ENTRIES_MAX`.
   */
  "kv.history": { args: { topic: TopicRef; key: EntryKey; limit: number }; result: Array<EntryView> };
  /** A page of the entries that have a value, in the order of their keys. */
  "kv.list": { args: EntryQuery; result: Entries };
  /** Writes entries, or deletes them. When it returns `Ok`, all are on the disk. */
  "kv.write": { args: { topic: TopicRef; writes: Array<EntryForm> }; result: Array<EntryView> };
  /** Joins the public topic that a link names. It does not follow the founder whom the link may name. */
  "link.join": { args: { link: string; public: boolean }; result: TopicView };
  /** What a link to a public topic names. Nothing is sent, and nothing changes. */
  "link.preview": { args: { link: string }; result: LinkPreview };
  /** Searches for the members of every topic right now, as after a change of the network. */
  "look_again": { args: Record<string, never>; result: null };
  /**
   * Tests relays, adds them to a topic's mailbox, and proposes them to the members. Without `relays`, a mailbox that
   * is off gets the first three suggested ones that pass.
   */
  "mailbox.add": { args: { topic: TopicRef; relays: Array<string> }; result: SwitchedOnView };
  /**
   * Accepts or declines the relays that a member proposes. `relays` are those that the user was shown; without
   * any, it answers the present proposal.
   */
  "mailbox.answer": { args: { topic: TopicRef; accept: boolean; relays: Array<string> }; result: MailboxView };
  /**
   * Says whether the files of all topics with a mailbox may wait at file servers. After a no, the node deletes its
   * uploads there.
   */
  "mailbox.answer_files": { args: { accept: boolean }; result: null };
  /**
   * Dismisses the warnings that messages may be missing here, and that some of the user's messages were dropped from
   * the mailbox.
   */
  "mailbox.dismiss": { args: { topic: TopicRef }; result: MailboxView };
  /**
   * Removes relays from a topic's mailbox, and from the direct messages that got them from this topic. Without
   * `relays`, it switches the mailbox off. The node then tries once to erase what it has stored there.
   */
  "mailbox.drop": { args: { topic: TopicRef; relays: Array<string> }; result: MailboxView };
  /**
   * The file servers that a yes to these relays also accepts, or without any to the suggested ones. There are none
   * after the user's no. It contacts no server.
   */
  "mailbox.file_servers": { args: { relays: Array<string> }; result: Array<FileServerUrl> };
  /**
   * Replaces the relays of a topic's mailbox that have failed for a week with suggested ones that pass the test, and
   * proposes these to the members.
   */
  "mailbox.replace": { args: { topic: TopicRef }; result: SwitchedOnView };
  /**
   * Reverts the changes that the browser with this id has made to a topic's mailbox, and returns them. Later changes
   * from elsewhere are kept.
   */
  "mailbox.revert": { args: { topic: TopicRef; browser: string }; result: MailboxChangeView };
  /** The mailbox of a private topic on this device. */
  "mailbox.show": { args: { topic: TopicRef }; result: MailboxView };
  /** The relays of the setting `mailbox.suggested`, in the order in which they are tried. It contacts none. */
  "mailbox.suggested": { args: Record<string, never>; result: Array<RelayUrl> };
  /**
   * Marks a topic as read up to and including this post. A post that arrived late may sort before it without having
   * been on the screen. If `seen` is given, such posts stay unread unless it lists them.
   */
  "mark_read": { args: { topic: TopicRef; up_to: EventId; seen: Array<EventId> | null }; result: null };
  /**
   * Hides everything by this author from the user. Nobody else is affected. Returns whether the author was not muted
   * before.
   */
  "mute": { args: { author: AuthorId }; result: boolean };
  /** The muted authors. */
  "muted": { args: Record<string, never>; result: Array<AuthorView> };
  /** Allows the new device about which a pairing asks now. It does nothing at any other step. */
  "operation.allow": { args: { id: number }; result: null };
  /** Asks an operation to stop and undo its work. It may still succeed if it was about to finish. */
  "operation.cancel": { args: { id: number }; result: null };
  /** The result of an operation; `None` while it runs. */
  "operation.result": { args: { id: number }; result: OperationResult | null };
  /**
   * Like `pairing.start`, for a ticket that is shown on a screen. When a device uses it, the operation reaches the
   * step `asking`, and gives nothing until `operation.allow` is called.
   */
  "pairing.show": { args: { kind: DeviceKind }; result: PairingOffer };
  /** Who is connected in this topic, or in any. */
  "peers": { args: { topic: TopicRef | null }; result: Array<PeerView> };
  /** What a person says about themselves, and which topics the reader shares with them. */
  "person": { args: { author: AuthorId }; result: PersonView };
  /**
   * The profile photos of people and the photos of private topics that this device has. A `read` event with
   * `changed: "photos"` says when to ask again.
   */
  "photo.list": { args: Record<string, never>; result: PhotosView };
  /** Removes the photo of a private topic, or without a topic the user's profile photo. */
  "photo.remove": { args: { topic: TopicRef | null }; result: null };
  /**
   * The pinned posts of a private or a moderated topic, newest first, without deleted ones and those of muted
   * authors.
   */
  "pin.list": { args: { topic: TopicRef }; result: Array<PostView> };
  /** Pins or unpins a post. In a public topic, only the founder may. Returns `None` if that changes nothing. */
  "pin.set": { args: { topic: TopicRef; id: EventId; is_pinned: boolean }; result: SentView | null };
  /**
   * Posts, or answers the post `reply_to`. The node copies the `files` before it answers; with files the text may be
   * empty. The page may not pass `files`, since they are paths on the disk. `timer_ms` is the timer for disappearing
   * messages that the user was shown, 0 for none. If it is given, the post is refused when the timer has changed
   * since.
   */
  "post": { args: { topic: TopicRef; text: string; reply_to: EventId | null; timer_ms: number | null }; result: PostView };
  /** The posts of the topic that have these ids, in any order, and at most `PAGE_POSTS_MAX`. Unknown ids are skipped. */
  "posts": { args: { topic: TopicRef; ids: Array<EventId> }; result: Array<PostView> };
  /**
   * Up to `limit` unread posts that arrived late, and so sort before a post that was already read. The oldest comes
   * first.
   */
  "posts.late": { args: { topic: TopicRef; limit: number }; result: Array<PostView> };
  /** Who is online and who is typing in the private topics. */
  "presence": { args: Record<string, never>; result: PresenceView };
  /** The name and description that an author has published. The name is missing if none is known. */
  "profile": { args: { author: AuthorId }; result: ProfileView };
  /**
   * Quotes a post of `topic` in the topic `into`, or in its own. Without a text, it is a repost. `timer_ms` is the
   * timer of that topic that the user was shown, 0 for none.
   */
  "quote": { args: { topic: TopicRef; id: EventId; text: string; into: TopicRef | null; timer_ms: number | null }; result: PostView };
  /** Reacts, or deletes the user's reaction with the same content. Returns the post as it is then. */
  "react.toggle": { args: { topic: TopicRef; id: EventId; content: string }; result: PostView };
  /** The posts of a topic, newest first. It also works in a topic that was left, until that is erased. */
  "read": { args: ReadQuery; result: Posts };
  /** Like `read`, but with everybody's posts, even in a moderated topic. */
  "read.all": { args: ReadQuery; result: Posts };
  /** Up to `limit` posts from this one on, oldest first. */
  "read.from": { args: { topic: TopicRef; id: EventId; limit: number }; result: Array<PostView> };
  /**
   * Sets whether this device tells others how far the user has read, and shows how far they have. It is on by
   * default.
   */
  "reading.share": { args: { is_on: boolean }; result: null };
  /** Which people have confirmed one of the user's events: a post, a reaction or a write. */
  "receipts": { args: { topic: TopicRef; id: EventId }; result: ReceiptsView };
  /** Joins the topic to which a request invites. */
  "request.accept": { args: { id: EventId; local_name: TopicName | null }; result: TopicView };
  /** Declines a request, which hides further ones of its sender for 30 days. The sender is not told. */
  "request.decline": { args: { id: EventId }; result: null };
  /**
   * The invites and requests for a direct message that wait for the user's answer. Those of known people come first,
   * and within each group the newest.
   */
  "request.list": { args: Record<string, never>; result: Array<RequestView> };
  /** The requests and personal invites from this device whose recipient has not confirmed them. */
  "request.sent": { args: Record<string, never>; result: Array<SentRequestView> };
  /**
   * Sends again those of the user's posts, edits, reactions and deletions that a wrong clock has dated in the
   * future. Copies with today's time and new ids take their place. Returns the number of copies.
   */
  "resend": { args: { topic: TopicRef }; result: number };
  /** The posts that match a search, newest first. A post can be found as soon as it is stored. */
  "search": { args: FindQuery; result: Array<FoundView> };
  /**
   * Sets the user's name and description, and publishes them in every topic that is or will be joined. Without a
   * node they are recorded, and the next node publishes them.
   */
  "set_profile": { args: { name: string; about: string | null }; result: ProfileView };
  /** The node and its topics; without a node, what the profile holds. */
  "status": { args: Record<string, never>; result: StatusView };
  /**
   * Opens the direct message with a person, a private topic of two. If they have asked for one, this accepts their
   * request. Otherwise it is founded, and they are asked through a topic that both share. With the user's own key,
   * it opens their notes. After a theft, a thief who can read the request could join in the other person's place. So
   * the request waits while the stolen device may read every shared private topic, and goes through a public topic
   * only with `through_public`.
   */
  "talk": { args: { person: AuthorId; through_public: boolean }; result: TopicView };
  /** Records that the user has seen the messages that came with the request for a direct message, up to this time. */
  "talk.seen": { args: { topic: TopicRef; until: UnixMs }; result: null };
  /**
   * A post and the answers in its thread, oldest first. Of more than `PAGE_POSTS_MAX` answers, only the newest are
   * returned. Empty if the topic holds none of it.
   */
  "thread": { args: { topic: TopicRef; id: EventId }; result: Array<PostView> };
  /** Reads what an invite claims, and derives its safety words. Nothing is sent, and nothing changes. */
  "ticket.preview": { args: { ticket: string }; result: TicketPreview };
  /**
   * Asks the members of a private topic to let this device in. The topic's view and events later show whether they
   * have. `local_name` is as in `topic.create`. The invite's relays become a proposal, which `mailbox.answer` accepts.
   */
  "topic.accept": { args: { ticket: string; local_name: TopicName | null }; result: TopicView };
  /** Names an admin of a private topic. */
  "topic.admin": { args: { topic: TopicRef; person: AuthorId }; result: null };
  /**
   * Moves from the topic `old` to the accepted `topic` as soon as that offers to replace it, also after a restart.
   * Call it only if the user has compared the invite's safety words by voice, and has said yes to the move.
   */
  "topic.agree_to_move": { args: { topic: TopicRef; old: TopicRef }; result: null };
  /**
   * Dismisses the warning with this `code`. If two devices removed each other, that holds on all of the user's
   * devices. For the people whom a line of the checklist names, it holds on this one. A later case warns again.
   */
  "topic.all_clear": { args: { topic: TopicRef; code: string }; result: null };
  /**
   * Confirms the request of `person` that has these safety words: lets their new member key in, closes all invites,
   * and removes their other keys. Confirming an admin needs the owner key.
   */
  "topic.confirm": { args: { topic: TopicRef; person: AuthorId; words: string }; result: null };
  /**
   * Founds a private topic. When it returns `Ok`, the topic and its keys are on the disk. This
   * profile calls it `local_name`; by default `name`.
   * `spelling` is the name as it was typed, which all members see as the title.
   */
  "topic.create": { args: { name: TopicName; local_name: TopicName | null; spelling: string | null }; result: TopicView };
  /**
   * Dismisses the notices about a topic's timer on this device. `change` is the revision of the timer that the user
   * has seen. `unconfirmed` is the number that they were shown of messages which disappeared before every member had
   * confirmed them.
   */
  "topic.dismiss_timer_notices": { args: { topic: TopicRef; change: EventId | null; unconfirmed: number }; result: null };
  /**
   * Ends the topic's line of the checklist, if it waits only for devices or an admin, or the topic was left. A
   * device that has not heard of the theft may still serve the thief, and an unrevoked invite may let him in.
   */
  "topic.end_line": { args: { topic: TopicRef }; result: null };
  /**
   * Deletes the posts, the membership log and the keys of a topic of which this device is no longer a member. Nobody
   * is told.
   */
  "topic.erase": { args: { topic: TopicRef }; result: null };
  /** Whether another member has received this device's latest removal, invite or leave. */
  "topic.heard": { args: { topic: TopicRef }; result: HeardView };
  /**
   * Makes a ticket for a private topic. Only the devices of this person see the `label`. With `once` and a mailbox,
   * the invite is kept: only this device admits by it, and needs no meeting for that.
   */
  "topic.invite": { args: { topic: TopicRef; once: boolean; expires_at: UnixMs | null; label: string | null }; result: TicketView };
  /** Sends a person a request to join a private topic, through a talk or a topic that both share. */
  "topic.invite_person": { args: { topic: TopicRef; person: AuthorId }; result: InvitedView };
  /** The open invites of a private topic; with `all`, the closed ones too. */
  "topic.invites": { args: { topic: TopicRef; all: boolean }; result: Array<InviteView> };
  /** Whether the user has never read a topic, and it has posts from before this device joined. */
  "topic.is_new": { args: { topic: TopicRef }; result: boolean };
  /**
   * Joins a public topic and begins to search for its members. Joining again changes nothing. If no node runs, the
   * topic is recorded, and joined at the next start. If a joined private topic has the name, that one is returned
   * unless `public` is set. `spelling` is the name as it was typed, which a node keeps as the title.
   */
  "topic.join": { args: { topic: TopicRef; public: boolean; spelling: string | null }; result: TopicView };
  /** The members who have lost a device, and ask this person to confirm a new key. */
  "topic.key_requests": { args: Record<string, never>; result: Array<KeyRequestView> };
  /** Leaves a topic on all devices. Its posts and its keys stay in the database. */
  "topic.leave": { args: { topic: TopicRef }; result: boolean };
  /** What the others lose if this person leaves a topic. */
  "topic.leave_preview": { args: { topic: TopicRef }; result: LeavePreview };
  /** The private topics and talks that were left, by name. */
  "topic.left": { args: Record<string, never>; result: Array<LeftTopicView> };
  /** The joined topics, by name. Private topics and talks have their last post. */
  "topic.list": { args: Record<string, never>; result: Array<TopicView> };
  /** The membership log of a private topic: its invites, joins and removals. */
  "topic.log": { args: { topic: TopicRef }; result: LogView };
  /**
   * Marks a topic as unread on all devices, or removes that mark. Its posts stay read. A front end removes the mark
   * when the user opens the topic.
   */
  "topic.mark_unread": { args: { topic: TopicRef; is_marked: boolean }; result: null };
  /** The members of a private topic. */
  "topic.members": { args: { topic: TopicRef }; result: MembersView };
  /**
   * Moves to a topic that replaces another, on this device, and returns the new one. The new one takes over the
   * name, the nickname and the settings, and also shows the old one's posts. The old one is renamed and stops
   * running, but the user stays a member of it.
   */
  "topic.move": { args: { topic: TopicRef }; result: TopicView };
  /** What the user should know before moving to a recreated topic. `topic` is the old or the new one. */
  "topic.move_offer": { args: { topic: TopicRef }; result: MoveOfferView };
  /** Mutes a topic on all devices, for up to a week from now. That replaces any earlier mute. */
  "topic.mute_for": { args: { topic: TopicRef; duration_ms: number }; result: null };
  /** The preferences of each topic for which this person has ever chosen any. */
  "topic.preferences": { args: Record<string, never>; result: Array<TopicPreferences> };
  /**
   * Recreates a private topic whose owner key was stolen, and says which of its members have not joined the new one.
   * It invites nobody. If the user founded `topic`, the new topic gets its entries and its photo, the old one gets a
   * post in `language` that warns the members, and the user moves to the new one. The new topic takes over the old
   * one's name, unless `name` gives it its own. Repeating the request, for the old or the new topic, founds no
   * further one.
   */
  "topic.remake": { args: { topic: TopicRef; name: TopicName | null; language: Language | null }; result: RemadeView };
  /**
   * Removes somebody from a private topic and closes all its invites. The others get a new secret. With `since`,
   * what they did as an admin after the statement that has this id is void.
   */
  "topic.remove": { args: { topic: TopicRef; person: AuthorId; since: EventId | null }; result: null };
  /**
   * Lets an owner whose member key was lost or stolen join again with a new one, by the owner key on this device.
   * Once the node has compared membership logs with another person, it revokes all invites and removes the owner's
   * other member keys.
   */
  "topic.return": { args: { topic: TopicRef }; result: TopicView };
  /**
   * Finishes `topic.return` without waiting for another member's answer, if this device knows of no other person.
   * Anybody who has joined without its knowledge is shut out. Does nothing if no return is waiting.
   */
  "topic.return_alone": { args: { topic: TopicRef }; result: null };
  /**
   * Closes one invite, or all. With `since`, it also removes the people who joined with it after the statement that
   * has this id.
   */
  "topic.revoke": { args: { topic: TopicRef; invite: EventId | null; since: EventId | null }; result: null };
  /**
   * As an admin, sets the description of a private topic. An empty text removes it. Returns `None` if that changes
   * nothing.
   */
  "topic.set_description": { args: { topic: TopicRef; text: string }; result: SentView | null };
  /**
   * Gives a topic a title on all devices of this person, or removes it. For a direct message, it sets the other
   * person's nickname.
   */
  "topic.set_nickname": { args: { topic: TopicRef; nickname: string | null }; result: TopicView };
  /**
   * Mutes or unmutes a topic on all devices, and sets which posts notify on this one. A parameter that is `None`
   * leaves its setting unchanged.
   */
  "topic.set_preferences": { args: { topic: TopicRef; is_muted: boolean | null; notify: NotifyLevel | null }; result: null };
  /**
   * Sets how long the new messages of a private topic last, for all members: from a day to four weeks, or with 0 for
   * ever. Returns `None` if that changes nothing.
   */
  "topic.set_timer": { args: { topic: TopicRef; duration_ms: number }; result: SentView | null };
  /**
   * As an admin, sets the title of a private topic that all members see. An empty text removes it. The topic's name
   * stays the same. Returns `None` if that changes nothing.
   */
  "topic.set_title": { args: { topic: TopicRef; text: string }; result: SentView | null };
  /** Stops waiting for a member of `topic` to join the recreated topic that has replaced it. */
  "topic.skip": { args: { topic: TopicRef; person: AuthorId }; result: RemadeView };
  /**
   * Dismisses the warning that a topic was recreated, on all devices, so that the user can write there again.
   * Returns the topic.
   */
  "topic.stay": { args: { topic: TopicRef }; result: TopicView };
  /**
   * Records the user's word that this device's clock is right. For a week, a disappearing message in this topic is
   * then sent even if it has ended already by the clocks of the others.
   */
  "topic.trust_clock": { args: { topic: TopicRef }; result: null };
  /**
   * The messages of the last 90 days that this device has written in a private topic, and that a member has not
   * confirmed, newest first.
   */
  "topic.unconfirmed": { args: { topic: TopicRef }; result: Array<UnconfirmedMessage> };
  /** The private topics with writes from this device that no other device is known to have. */
  "topic.undelivered": { args: Record<string, never>; result: Array<UndeliveredView> };
  /** Undoes a move on this device, and returns the old topic. The new one stays joined. */
  "topic.undo_move": { args: { topic: TopicRef }; result: TopicView };
  /**
   * The private topics, joined or left, whose other members have yet to receive this device's removal, invite or
   * leave.
   */
  "topic.unheard": { args: Record<string, never>; result: Array<HeardView> };
  /** How many people have posted in a topic in the last seven days, without muted ones. */
  "topic.writers": { args: { topic: TopicRef }; result: number };
  /**
   * Tells a private topic that the user has pressed a key, or with `false` that they have stopped. Typing
   * ends by itself after 6 s. Does nothing if this device does not share typing.
   */
  "typing": { args: { topic: TopicRef; is_typing: boolean }; result: null };
  /** Sets whether this device sends and shows typing indicators. They are on by default. */
  "typing.share": { args: { is_on: boolean }; result: null };
  /** Shows this author again. Returns whether they were muted. */
  "unmute": { args: { author: AuthorId }; result: boolean };
  /**
   * Makes a code that signs in one browser within ten minutes, and opens the port or the tunnel for it. With `asks`,
   * a browser that uses the code must wait until the user allows it with `web.answer`.
   */
  "web.add": { args: { name: string | null; reach: WebReach; asks: boolean }; result: BrowserOffer };
  /** Allows the browser that has used a code, or ends the code. */
  "web.answer": { args: { id: number; is_allowed: boolean }; result: null };
  /** Ends every code that could still sign in a browser. Returns how many there were. */
  "web.end_codes": { args: Record<string, never>; result: number };
  /** The signed-in browsers, and the signed-out ones whose invites are still open or have let somebody in. */
  "web.list": { args: Record<string, never>; result: BrowsersView };
  /** The state of a sign-in code, such as whether a browser has used it. */
  "web.offer": { args: { id: number }; result: OfferState };
  /**
   * Signs out the browser that has this id or name, at once. Returns it as it was, with the people who are known to
   * have joined by its invites. It stays listed if there are any, and while it has open invites.
   */
  "web.remove": { args: { browser: string; close_invites: boolean }; result: BrowserView };
  /** Renames the browser that has this id or name. */
  "web.rename": { args: { browser: string; name: string }; result: BrowserView };
};

export const METHODS: readonly string[] = [
  "active",
  "backup.auto",
  "backup.auto_off",
  "backup.auto_on",
  "backup.check",
  "backup.decline",
  "backup.lacks",
  "backup.start",
  "backup.unsaved",
  "bookmark.add",
  "bookmark.list",
  "bookmark.remove",
  "community",
  "community.candidates",
  "community.dismiss",
  "community.dismissal",
  "community.found",
  "community.founders",
  "community.hidden",
  "community.hide_post",
  "community.label",
  "community.members",
  "community.newcomers",
  "community.news",
  "community.set_about",
  "community.set_founder",
  "community.welcome_first",
  "contact.list",
  "contact.marks",
  "contact.set_nickname",
  "delete",
  "device.list",
  "device.remove",
  "device.rename",
  "draft.get",
  "draft.list",
  "draft.set",
  "edit",
  "explain",
  "export.start",
  "file.fetch",
  "file.forget",
  "file.forget_author",
  "file.forgotten",
  "file.keep",
  "file.list",
  "file.look",
  "file.only_here",
  "file.only_on",
  "file.show_always",
  "file.shown_authors",
  "file.stop",
  "file.unforget",
  "file.usage",
  "forward",
  "inbox",
  "inbox.mark_read",
  "kv.get",
  "kv.history",
  "kv.list",
  "kv.write",
  "link.join",
  "link.preview",
  "look_again",
  "mailbox.add",
  "mailbox.answer",
  "mailbox.answer_files",
  "mailbox.dismiss",
  "mailbox.drop",
  "mailbox.file_servers",
  "mailbox.replace",
  "mailbox.revert",
  "mailbox.show",
  "mailbox.suggested",
  "mark_read",
  "mute",
  "muted",
  "operation.allow",
  "operation.cancel",
  "operation.result",
  "pairing.show",
  "peers",
  "person",
  "photo.list",
  "photo.remove",
  "pin.list",
  "pin.set",
  "post",
  "posts",
  "posts.late",
  "presence",
  "profile",
  "quote",
  "react.toggle",
  "read",
  "read.all",
  "read.from",
  "reading.share",
  "receipts",
  "request.accept",
  "request.decline",
  "request.list",
  "request.sent",
  "resend",
  "search",
  "set_profile",
  "status",
  "talk",
  "talk.seen",
  "thread",
  "ticket.preview",
  "topic.accept",
  "topic.admin",
  "topic.agree_to_move",
  "topic.all_clear",
  "topic.confirm",
  "topic.create",
  "topic.dismiss_timer_notices",
  "topic.end_line",
  "topic.erase",
  "topic.heard",
  "topic.invite",
  "topic.invite_person",
  "topic.invites",
  "topic.is_new",
  "topic.join",
  "topic.key_requests",
  "topic.leave",
  "topic.leave_preview",
  "topic.left",
  "topic.list",
  "topic.log",
  "topic.mark_unread",
  "topic.members",
  "topic.move",
  "topic.move_offer",
  "topic.mute_for",
  "topic.preferences",
  "topic.remake",
  "topic.remove",
  "topic.return",
  "topic.return_alone",
  "topic.revoke",
  "topic.set_description",
  "topic.set_nickname",
  "topic.set_preferences",
  "topic.set_timer",
  "topic.set_title",
  "topic.skip",
  "topic.stay",
  "topic.trust_clock",
  "topic.unconfirmed",
  "topic.undelivered",
  "topic.undo_move",
  "topic.unheard",
  "topic.writers",
  "typing",
  "typing.share",
  "unmute",
  "web.add",
  "web.answer",
  "web.end_codes",
  "web.list",
  "web.offer",
  "web.remove",
  "web.rename",
];

/** The commands that only a browser has. */
export type BrowserCommands = {
  confirm_events: { args: { last_id: string }; result: null };
  download: { args: { topic: TopicRef; file: FileId; name: string | null }; result: string };
  notifies: { args: { topic: TopicRef; post: EventId }; result: boolean };
  play: { args: { topic: TopicRef; file: FileId }; result: string };
  session: { args: Record<string, never>; result: BrowserSession };
  set_push: { args: { subscription: PushForm | null }; result: null };
  sign_out: { args: Record<string, never>; result: null };
  take_notices: { args: { language: Language; with_text: boolean }; result: Array<BrowserNotice> };
  test_push: { args: Record<string, never>; result: PushOutcome };
};

/** The window's commands that a browser has too. */
export const SHARED_COMMANDS: readonly string[] = [
  "check_cause",
  "detach",
  "find_secret",
  "finish_first_start",
  "get_peer_count",
  "init_dht_discovery",
  "init_p2p",
  "post_files",
  "rotate_topic_secret",
  "set_photo",
];

/** The requests that a browser may make. */
export const BROWSER_METHODS: readonly string[] = [
  "active",
  "backup.unsaved",
  "bookmark.add",
  "bookmark.list",
  "bookmark.remove",
  "community",
  "community.candidates",
  "community.dismiss",
  "community.dismissal",
  "community.found",
  "community.founders",
  "community.hidden",
  "community.hide_post",
  "community.label",
  "community.members",
  "community.newcomers",
  "community.news",
  "community.set_about",
  "community.set_founder",
  "community.welcome_first",
  "contact.list",
  "contact.marks",
  "contact.set_nickname",
  "delete",
  "device.list",
  "draft.get",
  "draft.list",
  "draft.set",
  "edit",
  "explain",
  "file.fetch",
  "file.forget",
  "file.forget_author",
  "file.forgotten",
  "file.keep",
  "file.list",
  "file.look",
  "file.show_always",
  "file.shown_authors",
  "file.stop",
  "file.unforget",
  "file.usage",
  "forward",
  "inbox",
  "inbox.mark_read",
  "kv.get",
  "kv.history",
  "kv.list",
  "kv.write",
  "link.join",
  "link.preview",
  "look_again",
  "mailbox.add",
  "mailbox.answer",
  "mailbox.answer_files",
  "mailbox.dismiss",
  "mailbox.drop",
  "mailbox.file_servers",
  "mailbox.replace",
  "mailbox.show",
  "mailbox.suggested",
  "mark_read",
  "mute",
  "muted",
  "peers",
  "person",
  "photo.list",
  "photo.remove",
  "pin.list",
  "pin.set",
  "post",
  "posts",
  "posts.late",
  "presence",
  "profile",
  "quote",
  "react.toggle",
  "read",
  "read.all",
  "read.from",
  "reading.share",
  "receipts",
  "request.accept",
  "request.decline",
  "request.list",
  "request.sent",
  "resend",
  "search",
  "set_profile",
  "status",
  "talk",
  "talk.seen",
  "thread",
  "ticket.preview",
  "topic.accept",
  "topic.agree_to_move",
  "topic.all_clear",
  "topic.confirm",
  "topic.create",
  "topic.dismiss_timer_notices",
  "topic.heard",
  "topic.invite",
  "topic.invite_person",
  "topic.invites",
  "topic.is_new",
  "topic.join",
  "topic.key_requests",
  "topic.leave",
  "topic.leave_preview",
  "topic.left",
  "topic.list",
  "topic.log",
  "topic.mark_unread",
  "topic.members",
  "topic.move",
  "topic.move_offer",
  "topic.mute_for",
  "topic.preferences",
  "topic.remove",
  "topic.revoke",
  "topic.set_description",
  "topic.set_nickname",
  "topic.set_preferences",
  "topic.set_timer",
  "topic.set_title",
  "topic.stay",
  "topic.trust_clock",
  "topic.unconfirmed",
  "topic.undo_move",
  "topic.unheard",
  "topic.writers",
  "typing",
  "typing.share",
  "unmute",
];

/** The number of this API. A node serves the page if it has this number or a later one. */
export const INTERFACE = 1;
