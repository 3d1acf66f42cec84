// Generated from the Rust code of kukuri-desktop; do not edit. To write it anew:
// KUKURI_TEST_WRITE=1 cargo test -p kukuri-window bindings
// What Rust gives, held against the types by the compiler; nothing reads it.
import type { AppError, AppState, Attached, BackupsView, ChecksView, ClockView, ContactView, DeviceRemovedView, OpenedBackupView, Entries, EntryView, ExplainView, ForgottenView, FoundView, InboxItemView, BookmarkView, TicketPreview, InviteView, LogView, MembersView, NewsBatch, OwnDevicesView, OperationView, PairingOffer, PeerView, Posts, ProfileView, PersonView, ReceiptsView, RequestView, SettingsView, TicketView } from "./bindings";

export const appError: AppError = {
  "code": "corrupt",
  "message": "the database is damaged; a cause; kukuri has not changed the file",
  "problem": {
    "kind": "database_damaged",
    "words": {
      "en": "the database is damaged",
      "ja": "データベースが壊れています"
    }
  },
  "note": {
    "en": "kukuri has not changed the file",
    "ja": "ファイルは変更していません"
  },
  "details": [
    "a cause"
  ],
  "remedy": {
    "kind": "replace_database",
    "words": {
      "en": "do not delete it: it holds the keys of your private topics, their owner keys and all posts. Rescue them in a terminal, or restore a backup into a new profile",
      "ja": "消さないでください。非公開トピックの鍵、所有者の鍵、すべての投稿が入っています。ターミナルで救出するか、バックアップを新しいプロファイルに復元してください"
    }
  }
};

export const appState: AppState[] = [
  {
    "stage": "blocked",
    "error": {
      "code": "busy",
      "message": "a message",
      "problem": {
        "kind": "busy",
        "words": {
          "en": "the node is busy",
          "ja": "ノードへの接続が多すぎます"
        }
      },
      "note": null,
      "details": [
        "a message"
      ],
      "remedy": null
    },
    "keys": null
  },
  {
    "stage": "blocked",
    "error": {
      "code": "busy",
      "message": "a message",
      "problem": {
        "kind": "busy",
        "words": {
          "en": "the node is busy",
          "ja": "ノードへの接続が多すぎます"
        }
      },
      "note": null,
      "details": [
        "a message"
      ],
      "remedy": null
    },
    "keys": {
      "kind": "keep_in_file",
      "passphrase_file": "/a/path"
    }
  },
  {
    "stage": "blocked",
    "error": {
      "code": "busy",
      "message": "a message",
      "problem": {
        "kind": "busy",
        "words": {
          "en": "the node is busy",
          "ja": "ノードへの接続が多すぎます"
        }
      },
      "note": null,
      "details": [
        "a message"
      ],
      "remedy": null
    },
    "keys": {
      "kind": "type_passphrase",
      "vault": "/a/vault",
      "passphrase_file": null
    }
  },
  {
    "stage": "blocked",
    "error": {
      "code": "busy",
      "message": "a message",
      "problem": {
        "kind": "busy",
        "words": {
          "en": "the node is busy",
          "ja": "ノードへの接続が多すぎます"
        }
      },
      "note": null,
      "details": [
        "a message"
      ],
      "remedy": null
    },
    "keys": {
      "kind": "type_passphrase",
      "vault": "/a/vault",
      "passphrase_file": "/a/path"
    }
  },
  {
    "stage": "first_start",
    "author": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": null
    },
    "key_store": "os",
    "suggested": [
      "one",
      "two"
    ]
  },
  {
    "stage": "first_start",
    "author": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": null
    },
    "key_store": "file",
    "suggested": [
      "one",
      "two"
    ]
  },
  {
    "stage": "first_start",
    "author": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": null
    },
    "key_store": "memory",
    "suggested": [
      "one",
      "two"
    ]
  },
  {
    "stage": "ready",
    "status": {
      "version": "0.0.0",
      "profile": "default",
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": "a name"
      },
      "peer_id": "0202020202020202020202020202020202020202020202020202020202020202",
      "key_store": "os",
      "pid": null,
      "uptime_ms": 1,
      "listen": [
        "127.0.0.1:1"
      ],
      "addresses": [
        "[::1]:1",
        "https://relay.example"
      ],
      "topics": [
        {
          "name": "lobby",
          "id": "0303030303030303030303030303030303030303030303030303030303030303",
          "visibility": "private",
          "epoch": 1,
          "last_post": {
            "event": {
              "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
              "created_at": 1795253201,
              "kind": 1,
              "tags": [
                [
                  "t",
                  "lobby"
                ],
                [
                  "ms",
                  "114"
                ]
              ],
              "content": "words",
              "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"
            },
            "author": {
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "name": null
            },
            "received_at": "2026-11-21T09:26:41.114Z",
            "state": {
              "stored": true,
              "sent_to": 1,
              "held_by": 1
            },
            "reply": null,
            "replies": {
              "count": 0,
              "last_at": null,
              "last_by": null
            },
            "reactions": [],
            "deleted_at": null,
            "edited": null,
            "bookmarked_at": null,
            "quote": null
          },
          "state": null,
          "neighbours": 1,
          "posts": 1,
          "unread": 1,
          "last_post_at": null,
          "complete_since": null,
          "stored_bytes": 1,
          "spared_bytes": 0,
          "current_bytes": 0,
          "ceiling_bytes": null,
          "fingerprint": null,
          "complete_with": null,
          "in_step": [
            {
              "peer": "0707070707070707070707070707070707070707070707070707070707070707",
              "since": "2026-11-21T09:26:41.114Z",
              "last": "2026-11-21T09:26:41.114Z"
            }
          ],
          "stalled": null,
          "clock": {
            "members": 0,
            "dispute": null,
            "is_synchronised": null
          },
          "counters": {
            "foreign": 0,
            "other_version": 0,
            "malformed": 0,
            "forged": 0,
            "refused": 0,
            "outdated": 0,
            "duplicates": 0,
            "delayed": 0,
            "dropped": 0,
            "lagged": 0,
            "deaf": 0,
            "stored": 0,
            "not_stored": 0
          },
          "flow": {
            "delivered": 0,
            "delivery_ms": null,
            "delivery_slow_ms": null,
            "incoming": 0,
            "missing": 0
          }
        },
        {
          "name": "lobby",
          "id": "0303030303030303030303030303030303030303030303030303030303030303",
          "visibility": "public",
          "epoch": 1,
          "title": "Hall",
          "original_title": "Lobby",
          "notify": "mine",
          "state": "joined",
          "neighbours": 1,
          "posts": 1,
          "unread": 1,
          "late": 1,
          "dated_ahead": 1,
          "last_post_at": "2026-11-21T09:26:41.114Z",
          "complete_since": "2026-11-21T09:26:41.114Z",
          "stored_bytes": 1,
          "spared_bytes": 0,
          "current_bytes": 0,
          "ceiling_bytes": 1,
          "fingerprint": "ab",
          "complete_with": 1,
          "in_step": [
            {
              "peer": "0707070707070707070707070707070707070707070707070707070707070707",
              "since": "2026-11-21T09:26:41.114Z",
              "last": "2026-11-21T09:26:41.114Z"
            }
          ],
          "out_of_step": [
            {
              "peer": "0303030303030303030303030303030303030303030303030303030303030303",
              "last": "1970-01-01T00:00:00.001Z"
            }
          ],
          "stalled": {
            "reason": "disk_full",
            "since": "2026-11-21T09:26:41.114Z"
          },
          "limits": {
            "is_flooded": true,
            "is_full": true,
            "is_circle_flooded": false
          },
          "clock": {
            "members": 0,
            "dispute": null,
            "is_synchronised": null
          },
          "counters": {
            "foreign": 0,
            "other_version": 0,
            "malformed": 0,
            "forged": 0,
            "refused": 0,
            "outdated": 0,
            "duplicates": 0,
            "delayed": 0,
            "dropped": 0,
            "lagged": 0,
            "deaf": 0,
            "stored": 0,
            "not_stored": 0
          },
          "flow": {
            "delivered": 0,
            "delivery_ms": null,
            "delivery_slow_ms": null,
            "incoming": 0,
            "missing": 0
          }
        }
      ],
      "discovery": {
        "dht": {
          "enabled": true,
          "bootstrapped": true,
          "table_nodes": 1,
          "traffic": {
            "sent_bytes": 0,
            "received_bytes": 0
          }
        },
        "mdns": {
          "enabled": true
        },
        "relay": {
          "enabled": false,
          "connected": false
        }
      },
      "clock": {
        "members": 0,
        "dispute": null,
        "is_synchronised": null
      },
      "other_copy": null,
      "traffic": {
        "sent_bytes": 0,
        "received_bytes": 0
      },
      "process": {
        "memory_bytes": null,
        "cpu_ms": null
      }
    },
    "attached_to": null,
    "topic": null
  },
  {
    "stage": "ready",
    "status": {
      "version": "0.0.0",
      "profile": "default",
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": "a name"
      },
      "peer_id": "0202020202020202020202020202020202020202020202020202020202020202",
      "key_store": "os",
      "pid": 7,
      "uptime_ms": 1,
      "listen": [
        "127.0.0.1:1"
      ],
      "addresses": [
        "[::1]:1",
        "https://relay.example"
      ],
      "topics": [
        {
          "name": "lobby",
          "id": "0303030303030303030303030303030303030303030303030303030303030303",
          "visibility": "private",
          "epoch": 1,
          "last_post": {
            "event": {
              "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
              "created_at": 1795253201,
              "kind": 1,
              "tags": [
                [
                  "t",
                  "lobby"
                ],
                [
                  "ms",
                  "114"
                ]
              ],
              "content": "words",
              "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"
            },
            "author": {
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "name": null
            },
            "received_at": "2026-11-21T09:26:41.114Z",
            "state": {
              "stored": true,
              "sent_to": 1,
              "held_by": 1
            },
            "reply": null,
            "replies": {
              "count": 0,
              "last_at": null,
              "last_by": null
            },
            "reactions": [],
            "deleted_at": null,
            "edited": null,
            "bookmarked_at": null,
            "quote": null
          },
          "state": null,
          "neighbours": 1,
          "posts": 1,
          "unread": 1,
          "last_post_at": null,
          "complete_since": null,
          "stored_bytes": 1,
          "spared_bytes": 0,
          "current_bytes": 0,
          "ceiling_bytes": null,
          "fingerprint": null,
          "complete_with": null,
          "in_step": [
            {
              "peer": "0707070707070707070707070707070707070707070707070707070707070707",
              "since": "2026-11-21T09:26:41.114Z",
              "last": "2026-11-21T09:26:41.114Z"
            }
          ],
          "stalled": null,
          "clock": {
            "members": 0,
            "dispute": null,
            "is_synchronised": null
          },
          "counters": {
            "foreign": 0,
            "other_version": 0,
            "malformed": 0,
            "forged": 0,
            "refused": 0,
            "outdated": 0,
            "duplicates": 0,
            "delayed": 0,
            "dropped": 0,
            "lagged": 0,
            "deaf": 0,
            "stored": 0,
            "not_stored": 0
          },
          "flow": {
            "delivered": 0,
            "delivery_ms": null,
            "delivery_slow_ms": null,
            "incoming": 0,
            "missing": 0
          }
        },
        {
          "name": "lobby",
          "id": "0303030303030303030303030303030303030303030303030303030303030303",
          "visibility": "public",
          "epoch": 1,
          "title": "Hall",
          "original_title": "Lobby",
          "notify": "mine",
          "state": "joined",
          "neighbours": 1,
          "posts": 1,
          "unread": 1,
          "late": 1,
          "dated_ahead": 1,
          "last_post_at": "2026-11-21T09:26:41.114Z",
          "complete_since": "2026-11-21T09:26:41.114Z",
          "stored_bytes": 1,
          "spared_bytes": 0,
          "current_bytes": 0,
          "ceiling_bytes": 1,
          "fingerprint": "ab",
          "complete_with": 1,
          "in_step": [
            {
              "peer": "0707070707070707070707070707070707070707070707070707070707070707",
              "since": "2026-11-21T09:26:41.114Z",
              "last": "2026-11-21T09:26:41.114Z"
            }
          ],
          "out_of_step": [
            {
              "peer": "0303030303030303030303030303030303030303030303030303030303030303",
              "last": "1970-01-01T00:00:00.001Z"
            }
          ],
          "stalled": {
            "reason": "disk_full",
            "since": "2026-11-21T09:26:41.114Z"
          },
          "limits": {
            "is_flooded": true,
            "is_full": true,
            "is_circle_flooded": false
          },
          "clock": {
            "members": 0,
            "dispute": null,
            "is_synchronised": null
          },
          "counters": {
            "foreign": 0,
            "other_version": 0,
            "malformed": 0,
            "forged": 0,
            "refused": 0,
            "outdated": 0,
            "duplicates": 0,
            "delayed": 0,
            "dropped": 0,
            "lagged": 0,
            "deaf": 0,
            "stored": 0,
            "not_stored": 0
          },
          "flow": {
            "delivered": 0,
            "delivery_ms": null,
            "delivery_slow_ms": null,
            "incoming": 0,
            "missing": 0
          }
        }
      ],
      "discovery": {
        "dht": {
          "enabled": true,
          "bootstrapped": true,
          "table_nodes": 1,
          "traffic": {
            "sent_bytes": 0,
            "received_bytes": 0
          }
        },
        "mdns": {
          "enabled": true
        },
        "relay": {
          "enabled": false,
          "connected": false
        }
      },
      "clock": {
        "members": 0,
        "dispute": null,
        "is_synchronised": null
      },
      "other_copy": {
        "address": "10.0.0.2:1",
        "seen_at": "1970-01-01T00:00:00.001Z"
      },
      "traffic": {
        "sent_bytes": 0,
        "received_bytes": 0
      },
      "process": {
        "memory_bytes": null,
        "cpu_ms": null
      }
    },
    "attached_to": 7,
    "topic": "lobby"
  }
];

export const attached: Attached = {
  "added": [
    {
      "n": 1,
      "name": "a name",
      "size": 1,
      "kind": "other",
      "no_picture": "heic",
      "has_location": true,
      "cleaning": "location",
      "preview": null,
      "no_picture_words": {
        "en": "It is sent as a file: kukuri cannot show HEIC, so save it as JPEG first.",
        "ja": "ファイルとして送ります。HEIC は表示できないため、先に JPEG で保存してください。"
      }
    }
  ],
  "refused": [
    {
      "name": "a name",
      "error": {
        "code": "corrupt",
        "message": "the database is damaged; a cause; kukuri has not changed the file",
        "problem": {
          "kind": "database_damaged",
          "words": {
            "en": "the database is damaged",
            "ja": "データベースが壊れています"
          }
        },
        "note": {
          "en": "kukuri has not changed the file",
          "ja": "ファイルは変更していません"
        },
        "details": [
          "a cause"
        ],
        "remedy": {
          "kind": "replace_database",
          "words": {
            "en": "do not delete it: it holds the keys of your private topics, their owner keys and all posts. Rescue them in a terminal, or restore a backup into a new profile",
            "ja": "消さないでください。非公開トピックの鍵、所有者の鍵、すべての投稿が入っています。ターミナルで救出するか、バックアップを新しいプロファイルに復元してください"
          }
        }
      }
    }
  ],
  "left_out": 1
};

export const backupsView: BackupsView[] = [
  {
    "last": null,
    "suggested": "kukuri.backup"
  },
  {
    "last": {
      "file": "/media/usb/kukuri.backup",
      "file_bytes": 7,
      "made_at": "2026-11-21T09:26:41.114Z",
      "missing_keys": [
        {
          "topic": "lobby",
          "key": "owner"
        }
      ]
    },
    "suggested": "kukuri.backup"
  }
];

export const checksView: ChecksView = {
  "checks": [
    {
      "name": "database",
      "result": "ok",
      "detail": "1 MiB, no damage found; #lobby takes 1 KiB of at most 1 GiB",
      "took_ms": 1,
      "finding": {
        "kind": "database_sound",
        "size": "1 MiB",
        "largest": {
          "topic": "lobby",
          "stored": "1 KiB",
          "most": "1 GiB"
        }
      },
      "words": {
        "en": "1 MiB, no damage found; #lobby takes 1 KiB of at most 1 GiB",
        "ja": "1 MiB、破損なし。#lobby は 1 KiB（上限 1 GiB）"
      }
    },
    {
      "name": "LAN",
      "result": "warn",
      "detail": "multicast is not possible here: no network interface is up",
      "took_ms": 1,
      "finding": {
        "kind": "no_multicast",
        "why": {
          "kind": "no_interface"
        }
      },
      "words": {
        "en": "multicast is not possible here: no network interface is up",
        "ja": "この環境ではマルチキャストを使えません: 有効なネットワークインターフェースがありません"
      }
    },
    {
      "name": "UDP",
      "result": "fails",
      "detail": "blocked; TCP works",
      "took_ms": 1,
      "finding": {
        "kind": "udp_blocked"
      },
      "words": {
        "en": "blocked; TCP works",
        "ja": "遮断されています。TCP は使えます"
      }
    },
    {
      "name": "node",
      "result": "skipped",
      "detail": "none is running for this profile",
      "took_ms": 1,
      "finding": {
        "kind": "no_node"
      },
      "words": {
        "en": "none is running for this profile",
        "ja": "このプロファイルのノードは動いていません"
      }
    }
  ],
  "cause": "UDP to the internet is blocked by this network (TCP works)",
  "remedy": "allow outgoing UDP; or use a relay over HTTPS (network.mode = \"internet\", network.relays), and join by an invite or by network.peers",
  "cause_code": "udp_blocked",
  "diagnosis": {
    "cause": "udp_blocked",
    "advice": null
  },
  "cause_words": {
    "en": "UDP to the internet is blocked by this network (TCP works)",
    "ja": "このネットワークはインターネットへの UDP を遮断しています（TCP は使えます）"
  },
  "remedy_words": {
    "en": "allow outgoing UDP; or use a relay over HTTPS (network.mode = \"internet\", network.relays), and join by an invite or by network.peers",
    "ja": "外向きの UDP を許可してください。または HTTPS で届くリレーを使い（network.mode は internet、network.relays）、招待か network.peers で参加してください"
  }
};

export const clockView: ClockView[] = [
  {
    "members": 2,
    "dispute": {
      "members": 2,
      "ahead_ms": 3600000,
      "suspect": "ours",
      "effect": "refused"
    },
    "is_synchronised": false
  },
  {
    "members": 2,
    "dispute": {
      "members": 1,
      "ahead_ms": -3600000,
      "suspect": "theirs",
      "effect": "unseen"
    },
    "is_synchronised": null
  },
  {
    "members": 1,
    "dispute": {
      "members": 1,
      "ahead_ms": -60000,
      "suspect": "unclear",
      "effect": "misplaced"
    },
    "is_synchronised": null
  }
];

export const contactView: ContactView = {
  "author": {
    "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
    "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
    "name": null
  },
  "nickname": "Oma",
  "is_known": true,
  "has_namesake": false
};

export const deviceRemovedView: DeviceRemovedView = {
  "peer_id": "0202020202020202020202020202020202020202020202020202020202020202",
  "topics": [
    "lobby"
  ],
  "kept": [],
  "has_key_of": [],
  "is_closed": true
};

export const openedBackupView: OpenedBackupView = {
  "file": "/media/usb/kukuri.backup",
  "author": {
    "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
    "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
    "name": "Mika"
  },
  "made_at": "2026-11-21T09:26:41.114Z",
  "topics": 7,
  "private_topics": 2,
  "posts": 18204,
  "devices": [
    {
      "peer_id": "0202020202020202020202020202020202020202020202020202020202020202",
      "device": "0303030303030303030303030303030303030303030303030303030303030303",
      "name": "laptop",
      "made_backup": true,
      "topics": [
        "lobby"
      ]
    }
  ]
};

export const entries: Entries[] = [
  {
    "entries": [
      {
        "key": "config/colour",
        "value": "indigo",
        "file": {
          "n": 1,
          "id": "0808080808080808080808080808080808080808080808080808080808080808-1",
          "url": "a url",
          "name": "a name",
          "type": "image/jpeg",
          "kind": "picture",
          "size": 1,
          "width": 1,
          "height": 1,
          "blurhash": null,
          "alt": "words",
          "state": "absent",
          "have": 0,
          "is_wanted": false,
          "providers": 0,
          "held_by": 0,
          "unconfirmed_since": null,
          "is_kept": false,
          "is_hidden": false
        },
        "revision": "0404040404040404040404040404040404040404040404040404040404040404",
        "author": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": "a name"
        },
        "clock": {
          "ms": 1795253201114,
          "counter": 1
        },
        "written_at": "2026-11-21T09:26:41.114Z",
        "expires_at": "2026-11-21T09:26:41.114Z",
        "received_at": "2026-11-21T09:26:41.114Z",
        "state": {
          "stored": true,
          "sent_to": 0,
          "held_by": 0
        },
        "outcome": "won"
      },
      {
        "key": "config/colour",
        "value_base64": "/wA=",
        "revision": "0404040404040404040404040404040404040404040404040404040404040404",
        "author": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": "a name"
        },
        "clock": {
          "ms": 1795253201114,
          "counter": 1
        },
        "written_at": "2026-11-21T09:26:41.114Z",
        "expires_at": null,
        "received_at": "2026-11-21T09:26:41.114Z",
        "state": {
          "stored": true,
          "sent_to": 0,
          "held_by": 0
        },
        "outcome": "lost"
      },
      {
        "key": "config/colour",
        "revision": "0404040404040404040404040404040404040404040404040404040404040404",
        "author": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": "a name"
        },
        "clock": {
          "ms": 1795253201114,
          "counter": 1
        },
        "written_at": "2026-11-21T09:26:41.114Z",
        "expires_at": null,
        "received_at": "2026-11-21T09:26:41.114Z",
        "state": {
          "stored": true,
          "sent_to": 0,
          "held_by": 0
        },
        "outcome": "deleted"
      }
    ],
    "next": null
  },
  {
    "entries": [
      {
        "key": "config/colour",
        "value": "indigo",
        "file": {
          "n": 1,
          "id": "0808080808080808080808080808080808080808080808080808080808080808-1",
          "url": "a url",
          "name": "a name",
          "type": "image/jpeg",
          "kind": "picture",
          "size": 1,
          "width": 1,
          "height": 1,
          "blurhash": null,
          "alt": "words",
          "state": "absent",
          "have": 0,
          "is_wanted": false,
          "providers": 0,
          "held_by": 0,
          "unconfirmed_since": null,
          "is_kept": false,
          "is_hidden": false
        },
        "revision": "0404040404040404040404040404040404040404040404040404040404040404",
        "author": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": "a name"
        },
        "clock": {
          "ms": 1795253201114,
          "counter": 1
        },
        "written_at": "2026-11-21T09:26:41.114Z",
        "expires_at": "2026-11-21T09:26:41.114Z",
        "received_at": "2026-11-21T09:26:41.114Z",
        "state": {
          "stored": true,
          "sent_to": 0,
          "held_by": 0
        },
        "outcome": "won"
      },
      {
        "key": "config/colour",
        "value_base64": "/wA=",
        "revision": "0404040404040404040404040404040404040404040404040404040404040404",
        "author": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": "a name"
        },
        "clock": {
          "ms": 1795253201114,
          "counter": 1
        },
        "written_at": "2026-11-21T09:26:41.114Z",
        "expires_at": null,
        "received_at": "2026-11-21T09:26:41.114Z",
        "state": {
          "stored": true,
          "sent_to": 0,
          "held_by": 0
        },
        "outcome": "lost"
      },
      {
        "key": "config/colour",
        "revision": "0404040404040404040404040404040404040404040404040404040404040404",
        "author": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": "a name"
        },
        "clock": {
          "ms": 1795253201114,
          "counter": 1
        },
        "written_at": "2026-11-21T09:26:41.114Z",
        "expires_at": null,
        "received_at": "2026-11-21T09:26:41.114Z",
        "state": {
          "stored": true,
          "sent_to": 0,
          "held_by": 0
        },
        "outcome": "deleted"
      }
    ],
    "next": "config/font"
  }
];

export const entryView: EntryView[] = [
  {
    "key": "config/colour",
    "value": "indigo",
    "file": {
      "n": 1,
      "id": "0808080808080808080808080808080808080808080808080808080808080808-1",
      "url": "a url",
      "name": "a name",
      "type": "image/jpeg",
      "kind": "picture",
      "size": 1,
      "width": 1,
      "height": 1,
      "blurhash": null,
      "alt": "words",
      "state": "absent",
      "have": 0,
      "is_wanted": false,
      "providers": 0,
      "held_by": 0,
      "unconfirmed_since": null,
      "is_kept": false,
      "is_hidden": false
    },
    "revision": "0404040404040404040404040404040404040404040404040404040404040404",
    "author": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": "a name"
    },
    "clock": {
      "ms": 1795253201114,
      "counter": 1
    },
    "written_at": "2026-11-21T09:26:41.114Z",
    "expires_at": "2026-11-21T09:26:41.114Z",
    "received_at": "2026-11-21T09:26:41.114Z",
    "state": {
      "stored": true,
      "sent_to": 0,
      "held_by": 0
    },
    "outcome": "won"
  },
  {
    "key": "config/colour",
    "value_base64": "/wA=",
    "revision": "0404040404040404040404040404040404040404040404040404040404040404",
    "author": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": "a name"
    },
    "clock": {
      "ms": 1795253201114,
      "counter": 1
    },
    "written_at": "2026-11-21T09:26:41.114Z",
    "expires_at": null,
    "received_at": "2026-11-21T09:26:41.114Z",
    "state": {
      "stored": true,
      "sent_to": 0,
      "held_by": 0
    },
    "outcome": "lost"
  },
  {
    "key": "config/colour",
    "revision": "0404040404040404040404040404040404040404040404040404040404040404",
    "author": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": "a name"
    },
    "clock": {
      "ms": 1795253201114,
      "counter": 1
    },
    "written_at": "2026-11-21T09:26:41.114Z",
    "expires_at": null,
    "received_at": "2026-11-21T09:26:41.114Z",
    "state": {
      "stored": true,
      "sent_to": 0,
      "held_by": 0
    },
    "outcome": "deleted"
  }
];

export const explainView: ExplainView = {
  "topic": {
    "name": "lobby",
    "id": "0303030303030303030303030303030303030303030303030303030303030303",
    "visibility": "private",
    "epoch": 1,
    "last_post": {
      "event": {
        "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "created_at": 1795253201,
        "kind": 1,
        "tags": [
          [
            "t",
            "lobby"
          ],
          [
            "ms",
            "114"
          ]
        ],
        "content": "words",
        "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"
      },
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": null
      },
      "received_at": "2026-11-21T09:26:41.114Z",
      "state": {
        "stored": true,
        "sent_to": 1,
        "held_by": 1
      },
      "reply": null,
      "replies": {
        "count": 0,
        "last_at": null,
        "last_by": null
      },
      "reactions": [],
      "deleted_at": null,
      "edited": null,
      "bookmarked_at": null,
      "quote": null
    },
    "state": null,
    "neighbours": 1,
    "posts": 1,
    "unread": 1,
    "last_post_at": null,
    "complete_since": null,
    "stored_bytes": 1,
    "spared_bytes": 0,
    "current_bytes": 0,
    "ceiling_bytes": null,
    "fingerprint": null,
    "complete_with": null,
    "in_step": [
      {
        "peer": "0707070707070707070707070707070707070707070707070707070707070707",
        "since": "2026-11-21T09:26:41.114Z",
        "last": "2026-11-21T09:26:41.114Z"
      }
    ],
    "stalled": null,
    "clock": {
      "members": 0,
      "dispute": null,
      "is_synchronised": null
    },
    "counters": {
      "foreign": 0,
      "other_version": 0,
      "malformed": 0,
      "forged": 0,
      "refused": 0,
      "outdated": 0,
      "duplicates": 0,
      "delayed": 0,
      "dropped": 0,
      "lagged": 0,
      "deaf": 0,
      "stored": 0,
      "not_stored": 0
    },
    "flow": {
      "delivered": 0,
      "delivery_ms": null,
      "delivery_slow_ms": null,
      "incoming": 0,
      "missing": 0
    }
  },
  "state": "alone",
  "sources": [
    {
      "source": "ticket",
      "enabled": true,
      "state": "tried at 0.0 s",
      "result": "nobody has published a record; reached 02020202",
      "reasons": {
        "state": {
          "kind": "tried_at",
          "after_ms": 1
        },
        "result": [
          {
            "kind": "no_record"
          },
          {
            "kind": "reached",
            "peers": [
              "0202020202020202020202020202020202020202020202020202020202020202"
            ]
          }
        ]
      }
    },
    {
      "source": "known",
      "enabled": true,
      "state": "tried at 0.0 s",
      "result": "nobody has published a record; reached 02020202",
      "reasons": {
        "state": {
          "kind": "tried_at",
          "after_ms": 1
        },
        "result": [
          {
            "kind": "no_record"
          },
          {
            "kind": "reached",
            "peers": [
              "0202020202020202020202020202020202020202020202020202020202020202"
            ]
          }
        ]
      }
    },
    {
      "source": "mdns",
      "enabled": true,
      "state": "tried at 0.0 s",
      "result": "nobody has published a record; reached 02020202",
      "reasons": {
        "state": {
          "kind": "tried_at",
          "after_ms": 1
        },
        "result": [
          {
            "kind": "no_record"
          },
          {
            "kind": "reached",
            "peers": [
              "0202020202020202020202020202020202020202020202020202020202020202"
            ]
          }
        ]
      }
    },
    {
      "source": "dht",
      "enabled": true,
      "state": "tried at 0.0 s",
      "result": "nobody has published a record; reached 02020202",
      "reasons": {
        "state": {
          "kind": "tried_at",
          "after_ms": 1
        },
        "result": [
          {
            "kind": "no_record"
          },
          {
            "kind": "reached",
            "peers": [
              "0202020202020202020202020202020202020202020202020202020202020202"
            ]
          }
        ]
      }
    },
    {
      "source": "manual",
      "enabled": true,
      "state": "tried at 0.0 s",
      "result": "nobody has published a record; reached 02020202",
      "reasons": {
        "state": {
          "kind": "tried_at",
          "after_ms": 1
        },
        "result": [
          {
            "kind": "no_record"
          },
          {
            "kind": "reached",
            "peers": [
              "0202020202020202020202020202020202020202020202020202020202020202"
            ]
          }
        ]
      }
    },
    {
      "source": "bootstrap",
      "enabled": true,
      "state": "tried at 0.0 s",
      "result": "nobody has published a record; reached 02020202",
      "reasons": {
        "state": {
          "kind": "tried_at",
          "after_ms": 1
        },
        "result": [
          {
            "kind": "no_record"
          },
          {
            "kind": "reached",
            "peers": [
              "0202020202020202020202020202020202020202020202020202020202020202"
            ]
          }
        ]
      }
    }
  ],
  "attempts": [
    {
      "source": "dht",
      "peer": null,
      "started_at": "2026-11-21T09:26:41.114Z",
      "started_after_ms": 1,
      "took_ms": null,
      "result": "running",
      "detail": "words"
    },
    {
      "source": "dht",
      "peer": "0202020202020202020202020202020202020202020202020202020202020202",
      "started_at": "2026-11-21T09:26:41.114Z",
      "started_after_ms": 1,
      "took_ms": 1,
      "result": "found",
      "detail": "words"
    },
    {
      "source": "dht",
      "peer": null,
      "started_at": "2026-11-21T09:26:41.114Z",
      "started_after_ms": 1,
      "took_ms": 1,
      "result": "nothing",
      "detail": "words"
    },
    {
      "source": "dht",
      "peer": null,
      "started_at": "2026-11-21T09:26:41.114Z",
      "started_after_ms": 1,
      "took_ms": 1,
      "result": "failed",
      "detail": "words",
      "reason": {
        "kind": "failed",
        "why": {
          "kind": "other",
          "text": "words"
        }
      },
      "words": {
        "en": "no answer in time",
        "ja": "時間内に応答なし"
      }
    },
    {
      "source": "dht",
      "peer": null,
      "started_at": "2026-11-21T09:26:41.114Z",
      "started_after_ms": 1,
      "took_ms": 1,
      "result": "timed_out",
      "detail": "words"
    },
    {
      "source": "dht",
      "peer": null,
      "started_at": "2026-11-21T09:26:41.114Z",
      "started_after_ms": 1,
      "took_ms": 1,
      "result": "published",
      "detail": "words"
    },
    {
      "source": "dht",
      "peer": null,
      "started_at": "2026-11-21T09:26:41.114Z",
      "started_after_ms": 1,
      "took_ms": 1,
      "result": "skipped",
      "detail": "words"
    }
  ],
  "peers": [
    {
      "id": "0202020202020202020202020202020202020202020202020202020202020202",
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": "a name"
      },
      "name": "a name",
      "path": "direct",
      "rtt_ms": 1,
      "clock_skew_ms": -1,
      "found_by": "ticket",
      "found_after_ms": 1,
      "topics": [
        "lobby"
      ],
      "topic_ids": [
        "0303030303030303030303030303030303030303030303030303030303030303"
      ],
      "connected_at": "2026-11-21T09:26:41.114Z"
    },
    {
      "id": "0202020202020202020202020202020202020202020202020202020202020202",
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": "a name"
      },
      "name": "a name",
      "path": "relay",
      "rtt_ms": 1,
      "clock_skew_ms": -1,
      "found_by": "known",
      "found_after_ms": 1,
      "topics": [
        "lobby"
      ],
      "topic_ids": [
        "0303030303030303030303030303030303030303030303030303030303030303"
      ],
      "connected_at": "2026-11-21T09:26:41.114Z"
    },
    {
      "id": "0202020202020202020202020202020202020202020202020202020202020202",
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": "a name"
      },
      "name": "a name",
      "path": "lan",
      "rtt_ms": 1,
      "clock_skew_ms": -1,
      "found_by": "mdns",
      "found_after_ms": 1,
      "topics": [
        "lobby"
      ],
      "topic_ids": [
        "0303030303030303030303030303030303030303030303030303030303030303"
      ],
      "connected_at": "2026-11-21T09:26:41.114Z"
    },
    {
      "id": "0202020202020202020202020202020202020202020202020202020202020202",
      "author": null,
      "name": null,
      "path": "none",
      "rtt_ms": null,
      "clock_skew_ms": null,
      "found_by": "dht",
      "found_after_ms": 1,
      "topics": [
        "lobby"
      ],
      "topic_ids": [
        "0303030303030303030303030303030303030303030303030303030303030303"
      ],
      "connected_at": "2026-11-21T09:26:41.114Z"
    },
    {
      "id": "0202020202020202020202020202020202020202020202020202020202020202",
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": "a name"
      },
      "name": "a name",
      "path": "direct",
      "rtt_ms": 1,
      "clock_skew_ms": -1,
      "found_by": "bootstrap",
      "found_after_ms": 1,
      "topics": [
        "lobby"
      ],
      "topic_ids": [
        "0303030303030303030303030303030303030303030303030303030303030303"
      ],
      "connected_at": "2026-11-21T09:26:41.114Z"
    },
    {
      "id": "0202020202020202020202020202020202020202020202020202020202020202",
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": "a name"
      },
      "name": "a name",
      "path": "relay",
      "rtt_ms": 1,
      "clock_skew_ms": -1,
      "found_by": "manual",
      "found_after_ms": 1,
      "topics": [
        "lobby"
      ],
      "topic_ids": [
        "0303030303030303030303030303030303030303030303030303030303030303"
      ],
      "connected_at": "2026-11-21T09:26:41.114Z"
    },
    {
      "id": "0202020202020202020202020202020202020202020202020202020202020202",
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": "a name"
      },
      "name": "a name",
      "path": "lan",
      "rtt_ms": 1,
      "clock_skew_ms": -1,
      "found_by": "neighbour",
      "found_after_ms": 1,
      "topics": [
        "lobby"
      ],
      "topic_ids": [
        "0303030303030303030303030303030303030303030303030303030303030303"
      ],
      "connected_at": "2026-11-21T09:26:41.114Z"
    },
    {
      "id": "0202020202020202020202020202020202020202020202020202020202020202",
      "author": null,
      "name": null,
      "path": "none",
      "rtt_ms": null,
      "clock_skew_ms": null,
      "found_by": "inbound",
      "found_after_ms": 1,
      "topics": [
        "lobby"
      ],
      "topic_ids": [
        "0303030303030303030303030303030303030303030303030303030303030303"
      ],
      "connected_at": "2026-11-21T09:26:41.114Z"
    }
  ],
  "cause": null,
  "remedy": null
};

export const forgottenView: ForgottenView = {
  "id": "0808080808080808080808080808080808080808080808080808080808080808-1",
  "name": "a name",
  "at": "2026-11-21T09:26:41.114Z"
};

export const foundView: FoundView[] = [
  {
    "topic": "lobby",
    "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
    "event": {
      "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "created_at": 1795253201,
      "kind": 1,
      "tags": [
        [
          "t",
          "lobby"
        ],
        [
          "ms",
          "114"
        ]
      ],
      "content": "words",
      "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"
    },
    "author": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": null
    },
    "received_at": "2026-11-21T09:26:41.114Z",
    "state": {
      "stored": true,
      "sent_to": 1,
      "held_by": 1
    },
    "reply": {
      "root": "0404040404040404040404040404040404040404040404040404040404040404",
      "parent": "0505050505050505050505050505050505050505050505050505050505050505"
    },
    "replies": {
      "count": 1,
      "last_at": "2026-11-21T09:26:41.114Z",
      "last_by": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": null
      }
    },
    "reactions": [
      {
        "content": "+",
        "count": 1,
        "own": null,
        "by": [
          {
            "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
            "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
            "name": null
          }
        ]
      },
      {
        "content": "+",
        "count": 1,
        "own": "0606060606060606060606060606060606060606060606060606060606060606",
        "by": [
          {
            "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
            "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
            "name": null
          }
        ]
      }
    ],
    "deleted_at": "2026-11-21T09:26:41.114Z",
    "edited": {
      "id": "0707070707070707070707070707070707070707070707070707070707070707",
      "text": "other words",
      "at": "2026-11-21T09:26:41.114Z"
    },
    "bookmarked_at": "2026-11-21T09:26:41.114Z",
    "quote": {
      "id": "0909090909090909090909090909090909090909090909090909090909090909",
      "words": "words",
      "from": "cats",
      "post": {
        "event": {
          "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "created_at": 1795253201,
          "kind": 1,
          "tags": [
            [
              "t",
              "lobby"
            ],
            [
              "ms",
              "114"
            ]
          ],
          "content": "words",
          "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"
        },
        "author": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        },
        "received_at": "2026-11-21T09:26:41.114Z",
        "state": {
          "stored": true,
          "sent_to": 1,
          "held_by": 1
        },
        "reply": null,
        "replies": {
          "count": 0,
          "last_at": null,
          "last_by": null
        },
        "reactions": [],
        "deleted_at": null,
        "edited": null,
        "bookmarked_at": null,
        "quote": null
      },
      "is_muted": false,
      "hidden_by": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": null
      }
    },
    "files": [
      {
        "n": 1,
        "id": "0808080808080808080808080808080808080808080808080808080808080808-1",
        "url": "a url",
        "name": "a name",
        "type": "image/jpeg",
        "kind": "picture",
        "size": 1,
        "width": 1,
        "height": 1,
        "blurhash": null,
        "alt": "words",
        "state": "absent",
        "have": 0,
        "is_wanted": false,
        "providers": 0,
        "held_by": 0,
        "unconfirmed_since": null,
        "is_kept": false,
        "is_hidden": false
      }
    ],
    "external_files": [
      "a url"
    ],
    "parent": {
      "state": "here",
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": null
      },
      "line": "words"
    },
    "delivery": {
      "reach": "somebody",
      "confirmed": null,
      "people": null,
      "files_unconfirmed_since": null
    },
    "earlier_topic_id": "0404040404040404040404040404040404040404040404040404040404040404",
    "matches": [
      [
        0,
        2
      ],
      [
        3,
        5
      ]
    ]
  }
];

export const inboxItemView: InboxItemView[] = [
  {
    "topic": "lobby",
    "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
    "reason": "mention",
    "at": "2026-11-21T09:26:41.114Z",
    "by": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": "Mika"
    },
    "others": 0,
    "post": {
      "event": {
        "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "created_at": 1795253201,
        "kind": 1,
        "tags": [
          [
            "t",
            "lobby"
          ],
          [
            "ms",
            "114"
          ]
        ],
        "content": "words",
        "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"
      },
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": null
      },
      "received_at": "2026-11-21T09:26:41.114Z",
      "state": {
        "stored": true,
        "sent_to": 1,
        "held_by": 1
      },
      "reply": {
        "root": "0404040404040404040404040404040404040404040404040404040404040404",
        "parent": "0505050505050505050505050505050505050505050505050505050505050505"
      },
      "replies": {
        "count": 1,
        "last_at": "2026-11-21T09:26:41.114Z",
        "last_by": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        }
      },
      "reactions": [
        {
          "content": "+",
          "count": 1,
          "own": null,
          "by": [
            {
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "name": null
            }
          ]
        },
        {
          "content": "+",
          "count": 1,
          "own": "0606060606060606060606060606060606060606060606060606060606060606",
          "by": [
            {
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "name": null
            }
          ]
        }
      ],
      "deleted_at": "2026-11-21T09:26:41.114Z",
      "edited": {
        "id": "0707070707070707070707070707070707070707070707070707070707070707",
        "text": "other words",
        "at": "2026-11-21T09:26:41.114Z"
      },
      "bookmarked_at": "2026-11-21T09:26:41.114Z",
      "quote": {
        "id": "0909090909090909090909090909090909090909090909090909090909090909",
        "words": "words",
        "from": "cats",
        "post": {
          "event": {
            "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
            "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
            "created_at": 1795253201,
            "kind": 1,
            "tags": [
              [
                "t",
                "lobby"
              ],
              [
                "ms",
                "114"
              ]
            ],
            "content": "words",
            "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"
          },
          "author": {
            "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
            "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
            "name": null
          },
          "received_at": "2026-11-21T09:26:41.114Z",
          "state": {
            "stored": true,
            "sent_to": 1,
            "held_by": 1
          },
          "reply": null,
          "replies": {
            "count": 0,
            "last_at": null,
            "last_by": null
          },
          "reactions": [],
          "deleted_at": null,
          "edited": null,
          "bookmarked_at": null,
          "quote": null
        },
        "is_muted": false,
        "hidden_by": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        }
      },
      "files": [
        {
          "n": 1,
          "id": "0808080808080808080808080808080808080808080808080808080808080808-1",
          "url": "a url",
          "name": "a name",
          "type": "image/jpeg",
          "kind": "picture",
          "size": 1,
          "width": 1,
          "height": 1,
          "blurhash": null,
          "alt": "words",
          "state": "absent",
          "have": 0,
          "is_wanted": false,
          "providers": 0,
          "held_by": 0,
          "unconfirmed_since": null,
          "is_kept": false,
          "is_hidden": false
        }
      ],
      "external_files": [
        "a url"
      ],
      "parent": {
        "state": "here",
        "author": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        },
        "line": "words"
      },
      "delivery": {
        "reach": "somebody",
        "confirmed": null,
        "people": null,
        "files_unconfirmed_since": null
      },
      "earlier_topic_id": "0404040404040404040404040404040404040404040404040404040404040404"
    },
    "id": "0a0a0a0a0a0a0a0a",
    "is_new": true
  },
  {
    "topic": "lobby",
    "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
    "reason": "answer",
    "at": "2026-11-21T09:26:41.114Z",
    "by": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": "Mika"
    },
    "others": 0,
    "post": {
      "event": {
        "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "created_at": 1795253201,
        "kind": 1,
        "tags": [
          [
            "t",
            "lobby"
          ],
          [
            "ms",
            "114"
          ]
        ],
        "content": "words",
        "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"
      },
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": null
      },
      "received_at": "2026-11-21T09:26:41.114Z",
      "state": {
        "stored": true,
        "sent_to": 1,
        "held_by": 1
      },
      "reply": {
        "root": "0404040404040404040404040404040404040404040404040404040404040404",
        "parent": "0505050505050505050505050505050505050505050505050505050505050505"
      },
      "replies": {
        "count": 1,
        "last_at": "2026-11-21T09:26:41.114Z",
        "last_by": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        }
      },
      "reactions": [
        {
          "content": "+",
          "count": 1,
          "own": null,
          "by": [
            {
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "name": null
            }
          ]
        },
        {
          "content": "+",
          "count": 1,
          "own": "0606060606060606060606060606060606060606060606060606060606060606",
          "by": [
            {
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "name": null
            }
          ]
        }
      ],
      "deleted_at": "2026-11-21T09:26:41.114Z",
      "edited": {
        "id": "0707070707070707070707070707070707070707070707070707070707070707",
        "text": "other words",
        "at": "2026-11-21T09:26:41.114Z"
      },
      "bookmarked_at": "2026-11-21T09:26:41.114Z",
      "quote": {
        "id": "0909090909090909090909090909090909090909090909090909090909090909",
        "words": "words",
        "from": "cats",
        "post": {
          "event": {
            "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
            "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
            "created_at": 1795253201,
            "kind": 1,
            "tags": [
              [
                "t",
                "lobby"
              ],
              [
                "ms",
                "114"
              ]
            ],
            "content": "words",
            "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"
          },
          "author": {
            "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
            "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
            "name": null
          },
          "received_at": "2026-11-21T09:26:41.114Z",
          "state": {
            "stored": true,
            "sent_to": 1,
            "held_by": 1
          },
          "reply": null,
          "replies": {
            "count": 0,
            "last_at": null,
            "last_by": null
          },
          "reactions": [],
          "deleted_at": null,
          "edited": null,
          "bookmarked_at": null,
          "quote": null
        },
        "is_muted": false,
        "hidden_by": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        }
      },
      "files": [
        {
          "n": 1,
          "id": "0808080808080808080808080808080808080808080808080808080808080808-1",
          "url": "a url",
          "name": "a name",
          "type": "image/jpeg",
          "kind": "picture",
          "size": 1,
          "width": 1,
          "height": 1,
          "blurhash": null,
          "alt": "words",
          "state": "absent",
          "have": 0,
          "is_wanted": false,
          "providers": 0,
          "held_by": 0,
          "unconfirmed_since": null,
          "is_kept": false,
          "is_hidden": false
        }
      ],
      "external_files": [
        "a url"
      ],
      "parent": {
        "state": "here",
        "author": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        },
        "line": "words"
      },
      "delivery": {
        "reach": "somebody",
        "confirmed": null,
        "people": null,
        "files_unconfirmed_since": null
      },
      "earlier_topic_id": "0404040404040404040404040404040404040404040404040404040404040404"
    },
    "id": "0a0a0a0a0a0a0a0a",
    "is_new": true
  },
  {
    "topic": "lobby",
    "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
    "reason": "thread",
    "at": "2026-11-21T09:26:41.114Z",
    "by": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": "Mika"
    },
    "others": 0,
    "post": {
      "event": {
        "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "created_at": 1795253201,
        "kind": 1,
        "tags": [
          [
            "t",
            "lobby"
          ],
          [
            "ms",
            "114"
          ]
        ],
        "content": "words",
        "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"
      },
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": null
      },
      "received_at": "2026-11-21T09:26:41.114Z",
      "state": {
        "stored": true,
        "sent_to": 1,
        "held_by": 1
      },
      "reply": {
        "root": "0404040404040404040404040404040404040404040404040404040404040404",
        "parent": "0505050505050505050505050505050505050505050505050505050505050505"
      },
      "replies": {
        "count": 1,
        "last_at": "2026-11-21T09:26:41.114Z",
        "last_by": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        }
      },
      "reactions": [
        {
          "content": "+",
          "count": 1,
          "own": null,
          "by": [
            {
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "name": null
            }
          ]
        },
        {
          "content": "+",
          "count": 1,
          "own": "0606060606060606060606060606060606060606060606060606060606060606",
          "by": [
            {
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "name": null
            }
          ]
        }
      ],
      "deleted_at": "2026-11-21T09:26:41.114Z",
      "edited": {
        "id": "0707070707070707070707070707070707070707070707070707070707070707",
        "text": "other words",
        "at": "2026-11-21T09:26:41.114Z"
      },
      "bookmarked_at": "2026-11-21T09:26:41.114Z",
      "quote": {
        "id": "0909090909090909090909090909090909090909090909090909090909090909",
        "words": "words",
        "from": "cats",
        "post": {
          "event": {
            "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
            "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
            "created_at": 1795253201,
            "kind": 1,
            "tags": [
              [
                "t",
                "lobby"
              ],
              [
                "ms",
                "114"
              ]
            ],
            "content": "words",
            "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"
          },
          "author": {
            "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
            "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
            "name": null
          },
          "received_at": "2026-11-21T09:26:41.114Z",
          "state": {
            "stored": true,
            "sent_to": 1,
            "held_by": 1
          },
          "reply": null,
          "replies": {
            "count": 0,
            "last_at": null,
            "last_by": null
          },
          "reactions": [],
          "deleted_at": null,
          "edited": null,
          "bookmarked_at": null,
          "quote": null
        },
        "is_muted": false,
        "hidden_by": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        }
      },
      "files": [
        {
          "n": 1,
          "id": "0808080808080808080808080808080808080808080808080808080808080808-1",
          "url": "a url",
          "name": "a name",
          "type": "image/jpeg",
          "kind": "picture",
          "size": 1,
          "width": 1,
          "height": 1,
          "blurhash": null,
          "alt": "words",
          "state": "absent",
          "have": 0,
          "is_wanted": false,
          "providers": 0,
          "held_by": 0,
          "unconfirmed_since": null,
          "is_kept": false,
          "is_hidden": false
        }
      ],
      "external_files": [
        "a url"
      ],
      "parent": {
        "state": "here",
        "author": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        },
        "line": "words"
      },
      "delivery": {
        "reach": "somebody",
        "confirmed": null,
        "people": null,
        "files_unconfirmed_since": null
      },
      "earlier_topic_id": "0404040404040404040404040404040404040404040404040404040404040404"
    },
    "id": "0a0a0a0a0a0a0a0a",
    "is_new": true
  },
  {
    "topic": "lobby",
    "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
    "reason": "quote",
    "at": "2026-11-21T09:26:41.114Z",
    "by": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": "Mika"
    },
    "others": 0,
    "post": {
      "event": {
        "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "created_at": 1795253201,
        "kind": 1,
        "tags": [
          [
            "t",
            "lobby"
          ],
          [
            "ms",
            "114"
          ]
        ],
        "content": "words",
        "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"
      },
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": null
      },
      "received_at": "2026-11-21T09:26:41.114Z",
      "state": {
        "stored": true,
        "sent_to": 1,
        "held_by": 1
      },
      "reply": {
        "root": "0404040404040404040404040404040404040404040404040404040404040404",
        "parent": "0505050505050505050505050505050505050505050505050505050505050505"
      },
      "replies": {
        "count": 1,
        "last_at": "2026-11-21T09:26:41.114Z",
        "last_by": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        }
      },
      "reactions": [
        {
          "content": "+",
          "count": 1,
          "own": null,
          "by": [
            {
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "name": null
            }
          ]
        },
        {
          "content": "+",
          "count": 1,
          "own": "0606060606060606060606060606060606060606060606060606060606060606",
          "by": [
            {
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "name": null
            }
          ]
        }
      ],
      "deleted_at": "2026-11-21T09:26:41.114Z",
      "edited": {
        "id": "0707070707070707070707070707070707070707070707070707070707070707",
        "text": "other words",
        "at": "2026-11-21T09:26:41.114Z"
      },
      "bookmarked_at": "2026-11-21T09:26:41.114Z",
      "quote": {
        "id": "0909090909090909090909090909090909090909090909090909090909090909",
        "words": "words",
        "from": "cats",
        "post": {
          "event": {
            "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
            "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
            "created_at": 1795253201,
            "kind": 1,
            "tags": [
              [
                "t",
                "lobby"
              ],
              [
                "ms",
                "114"
              ]
            ],
            "content": "words",
            "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"
          },
          "author": {
            "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
            "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
            "name": null
          },
          "received_at": "2026-11-21T09:26:41.114Z",
          "state": {
            "stored": true,
            "sent_to": 1,
            "held_by": 1
          },
          "reply": null,
          "replies": {
            "count": 0,
            "last_at": null,
            "last_by": null
          },
          "reactions": [],
          "deleted_at": null,
          "edited": null,
          "bookmarked_at": null,
          "quote": null
        },
        "is_muted": false,
        "hidden_by": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        }
      },
      "files": [
        {
          "n": 1,
          "id": "0808080808080808080808080808080808080808080808080808080808080808-1",
          "url": "a url",
          "name": "a name",
          "type": "image/jpeg",
          "kind": "picture",
          "size": 1,
          "width": 1,
          "height": 1,
          "blurhash": null,
          "alt": "words",
          "state": "absent",
          "have": 0,
          "is_wanted": false,
          "providers": 0,
          "held_by": 0,
          "unconfirmed_since": null,
          "is_kept": false,
          "is_hidden": false
        }
      ],
      "external_files": [
        "a url"
      ],
      "parent": {
        "state": "here",
        "author": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        },
        "line": "words"
      },
      "delivery": {
        "reach": "somebody",
        "confirmed": null,
        "people": null,
        "files_unconfirmed_since": null
      },
      "earlier_topic_id": "0404040404040404040404040404040404040404040404040404040404040404"
    },
    "id": "0a0a0a0a0a0a0a0a",
    "is_new": true
  },
  {
    "topic": "lobby",
    "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
    "reason": "reaction",
    "at": "2026-11-21T09:26:41.114Z",
    "by": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": "Mika"
    },
    "others": 1,
    "reaction": "+",
    "post": {
      "event": {
        "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "created_at": 1795253201,
        "kind": 1,
        "tags": [
          [
            "t",
            "lobby"
          ],
          [
            "ms",
            "114"
          ]
        ],
        "content": "words",
        "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"
      },
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": null
      },
      "received_at": "2026-11-21T09:26:41.114Z",
      "state": {
        "stored": true,
        "sent_to": 1,
        "held_by": 1
      },
      "reply": {
        "root": "0404040404040404040404040404040404040404040404040404040404040404",
        "parent": "0505050505050505050505050505050505050505050505050505050505050505"
      },
      "replies": {
        "count": 1,
        "last_at": "2026-11-21T09:26:41.114Z",
        "last_by": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        }
      },
      "reactions": [
        {
          "content": "+",
          "count": 1,
          "own": null,
          "by": [
            {
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "name": null
            }
          ]
        },
        {
          "content": "+",
          "count": 1,
          "own": "0606060606060606060606060606060606060606060606060606060606060606",
          "by": [
            {
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "name": null
            }
          ]
        }
      ],
      "deleted_at": "2026-11-21T09:26:41.114Z",
      "edited": {
        "id": "0707070707070707070707070707070707070707070707070707070707070707",
        "text": "other words",
        "at": "2026-11-21T09:26:41.114Z"
      },
      "bookmarked_at": "2026-11-21T09:26:41.114Z",
      "quote": {
        "id": "0909090909090909090909090909090909090909090909090909090909090909",
        "words": "words",
        "from": "cats",
        "post": {
          "event": {
            "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
            "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
            "created_at": 1795253201,
            "kind": 1,
            "tags": [
              [
                "t",
                "lobby"
              ],
              [
                "ms",
                "114"
              ]
            ],
            "content": "words",
            "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"
          },
          "author": {
            "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
            "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
            "name": null
          },
          "received_at": "2026-11-21T09:26:41.114Z",
          "state": {
            "stored": true,
            "sent_to": 1,
            "held_by": 1
          },
          "reply": null,
          "replies": {
            "count": 0,
            "last_at": null,
            "last_by": null
          },
          "reactions": [],
          "deleted_at": null,
          "edited": null,
          "bookmarked_at": null,
          "quote": null
        },
        "is_muted": false,
        "hidden_by": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        }
      },
      "files": [
        {
          "n": 1,
          "id": "0808080808080808080808080808080808080808080808080808080808080808-1",
          "url": "a url",
          "name": "a name",
          "type": "image/jpeg",
          "kind": "picture",
          "size": 1,
          "width": 1,
          "height": 1,
          "blurhash": null,
          "alt": "words",
          "state": "absent",
          "have": 0,
          "is_wanted": false,
          "providers": 0,
          "held_by": 0,
          "unconfirmed_since": null,
          "is_kept": false,
          "is_hidden": false
        }
      ],
      "external_files": [
        "a url"
      ],
      "parent": {
        "state": "here",
        "author": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        },
        "line": "words"
      },
      "delivery": {
        "reach": "somebody",
        "confirmed": null,
        "people": null,
        "files_unconfirmed_since": null
      },
      "earlier_topic_id": "0404040404040404040404040404040404040404040404040404040404040404"
    },
    "id": "0a0a0a0a0a0a0a0a",
    "is_new": true
  }
];

export const bookmarkView: BookmarkView[] = [
  {
    "topic": "lobby",
    "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
    "id": "0808080808080808080808080808080808080808080808080808080808080808",
    "at": "2026-11-21T09:26:41.114Z",
    "post": null
  },
  {
    "topic": "lobby",
    "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
    "id": "0808080808080808080808080808080808080808080808080808080808080808",
    "at": "2026-11-21T09:26:41.114Z",
    "post": {
      "event": {
        "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "created_at": 1795253201,
        "kind": 1,
        "tags": [
          [
            "t",
            "lobby"
          ],
          [
            "ms",
            "114"
          ]
        ],
        "content": "words",
        "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"
      },
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": null
      },
      "received_at": "2026-11-21T09:26:41.114Z",
      "state": {
        "stored": true,
        "sent_to": 1,
        "held_by": 1
      },
      "reply": {
        "root": "0404040404040404040404040404040404040404040404040404040404040404",
        "parent": "0505050505050505050505050505050505050505050505050505050505050505"
      },
      "replies": {
        "count": 1,
        "last_at": "2026-11-21T09:26:41.114Z",
        "last_by": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        }
      },
      "reactions": [
        {
          "content": "+",
          "count": 1,
          "own": null,
          "by": [
            {
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "name": null
            }
          ]
        },
        {
          "content": "+",
          "count": 1,
          "own": "0606060606060606060606060606060606060606060606060606060606060606",
          "by": [
            {
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "name": null
            }
          ]
        }
      ],
      "deleted_at": "2026-11-21T09:26:41.114Z",
      "edited": {
        "id": "0707070707070707070707070707070707070707070707070707070707070707",
        "text": "other words",
        "at": "2026-11-21T09:26:41.114Z"
      },
      "bookmarked_at": "2026-11-21T09:26:41.114Z",
      "quote": {
        "id": "0909090909090909090909090909090909090909090909090909090909090909",
        "words": "words",
        "from": "cats",
        "post": {
          "event": {
            "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
            "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
            "created_at": 1795253201,
            "kind": 1,
            "tags": [
              [
                "t",
                "lobby"
              ],
              [
                "ms",
                "114"
              ]
            ],
            "content": "words",
            "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"
          },
          "author": {
            "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
            "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
            "name": null
          },
          "received_at": "2026-11-21T09:26:41.114Z",
          "state": {
            "stored": true,
            "sent_to": 1,
            "held_by": 1
          },
          "reply": null,
          "replies": {
            "count": 0,
            "last_at": null,
            "last_by": null
          },
          "reactions": [],
          "deleted_at": null,
          "edited": null,
          "bookmarked_at": null,
          "quote": null
        },
        "is_muted": false,
        "hidden_by": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        }
      },
      "files": [
        {
          "n": 1,
          "id": "0808080808080808080808080808080808080808080808080808080808080808-1",
          "url": "a url",
          "name": "a name",
          "type": "image/jpeg",
          "kind": "picture",
          "size": 1,
          "width": 1,
          "height": 1,
          "blurhash": null,
          "alt": "words",
          "state": "absent",
          "have": 0,
          "is_wanted": false,
          "providers": 0,
          "held_by": 0,
          "unconfirmed_since": null,
          "is_kept": false,
          "is_hidden": false
        }
      ],
      "external_files": [
        "a url"
      ],
      "parent": {
        "state": "here",
        "author": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        },
        "line": "words"
      },
      "delivery": {
        "reach": "somebody",
        "confirmed": null,
        "people": null,
        "files_unconfirmed_since": null
      },
      "earlier_topic_id": "0404040404040404040404040404040404040404040404040404040404040404"
    }
  }
];

export const ticketPreview: TicketPreview = {
  "topic": "lobby",
  "inviter": {
    "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
    "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
    "name": null
  },
  "once": true,
  "expires_at": "2026-11-21T09:26:41.114Z",
  "words": "one two"
};

export const inviteView: InviteView[] = [
  {
    "id": "0404040404040404040404040404040404040404040404040404040404040404",
    "by": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": "a name"
    },
    "at": "2026-11-21T09:26:41.114Z",
    "once": true,
    "expires_at": "2026-11-21T09:26:41.114Z",
    "used_by": [
      {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": null
      }
    ],
    "label": "for Oma",
    "is_closed": true
  },
  {
    "id": "0404040404040404040404040404040404040404040404040404040404040404",
    "by": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": "a name"
    },
    "at": "2026-11-21T09:26:41.114Z",
    "once": false,
    "expires_at": null,
    "used_by": [
      {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": null
      }
    ],
    "label": null,
    "is_closed": false
  }
];

export const logView: LogView = {
  "log": [
    {
      "id": "0505050505050505050505050505050505050505050505050505050505050505",
      "at": "2026-11-21T09:26:41.114Z",
      "by": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": "a name"
      },
      "device": "0202020202020202020202020202020202020202020202020202020202020202",
      "what": "founded"
    },
    {
      "id": "0505050505050505050505050505050505050505050505050505050505050505",
      "at": "2026-11-21T09:26:41.114Z",
      "by": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": "a name"
      },
      "device": "0202020202020202020202020202020202020202020202020202020202020202",
      "by_owner_key": true,
      "what": "named_admin",
      "member": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": null
      }
    },
    {
      "id": "0505050505050505050505050505050505050505050505050505050505050505",
      "at": "2026-11-21T09:26:41.114Z",
      "by": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": "a name"
      },
      "device": "0202020202020202020202020202020202020202020202020202020202020202",
      "is_void": true,
      "what": "removed",
      "member": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": null
      }
    },
    {
      "id": "0505050505050505050505050505050505050505050505050505050505050505",
      "at": "2026-11-21T09:26:41.114Z",
      "by": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": "a name"
      },
      "device": "0202020202020202020202020202020202020202020202020202020202020202",
      "what": "invited",
      "once": true,
      "expires_at": "2026-11-21T09:26:41.114Z"
    },
    {
      "id": "0505050505050505050505050505050505050505050505050505050505050505",
      "at": "2026-11-21T09:26:41.114Z",
      "by": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": "a name"
      },
      "device": "0202020202020202020202020202020202020202020202020202020202020202",
      "what": "withdrew",
      "invite": "0404040404040404040404040404040404040404040404040404040404040404",
      "is_used": true
    },
    {
      "id": "0505050505050505050505050505050505050505050505050505050505050505",
      "at": "2026-11-21T09:26:41.114Z",
      "by": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": "a name"
      },
      "device": "0202020202020202020202020202020202020202020202020202020202020202",
      "what": "joined",
      "invite": "0404040404040404040404040404040404040404040404040404040404040404",
      "is_refused": false
    },
    {
      "id": "0505050505050505050505050505050505050505050505050505050505050505",
      "at": "2026-11-21T09:26:41.114Z",
      "by": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": "a name"
      },
      "device": "0202020202020202020202020202020202020202020202020202020202020202",
      "what": "added_device",
      "peer_id": "0202020202020202020202020202020202020202020202020202020202020202"
    },
    {
      "id": "0505050505050505050505050505050505050505050505050505050505050505",
      "at": "2026-11-21T09:26:41.114Z",
      "by": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": "a name"
      },
      "device": "0202020202020202020202020202020202020202020202020202020202020202",
      "what": "put_out_device",
      "peer_id": null
    },
    {
      "id": "0505050505050505050505050505050505050505050505050505050505050505",
      "at": "2026-11-21T09:26:41.114Z",
      "by": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": "a name"
      },
      "device": "0202020202020202020202020202020202020202020202020202020202020202",
      "what": "new_secret"
    }
  ]
};

export const membersView: MembersView = {
  "members": [
    {
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": "a name"
      },
      "role": "owner",
      "since": "2026-11-21T09:26:41.114Z",
      "devices": [
        {
          "peer_id": "0202020202020202020202020202020202020202020202020202020202020202",
          "since": "2026-11-21T09:26:41.114Z",
          "last_seen": null,
          "secret_since": null
        },
        {
          "peer_id": "0202020202020202020202020202020202020202020202020202020202020202",
          "since": "2026-11-21T09:26:41.114Z",
          "last_seen": "2026-11-21T09:26:41.114Z",
          "secret_since": "2026-11-21T09:26:41.114Z"
        }
      ]
    },
    {
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": "a name"
      },
      "role": "admin",
      "since": "2026-11-21T09:26:41.114Z",
      "devices": [
        {
          "peer_id": "0202020202020202020202020202020202020202020202020202020202020202",
          "since": "2026-11-21T09:26:41.114Z",
          "last_seen": null,
          "secret_since": null
        },
        {
          "peer_id": "0202020202020202020202020202020202020202020202020202020202020202",
          "since": "2026-11-21T09:26:41.114Z",
          "last_seen": "2026-11-21T09:26:41.114Z",
          "secret_since": "2026-11-21T09:26:41.114Z"
        }
      ]
    },
    {
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": "a name"
      },
      "role": "member",
      "since": "2026-11-21T09:26:41.114Z",
      "devices": [
        {
          "peer_id": "0202020202020202020202020202020202020202020202020202020202020202",
          "since": "2026-11-21T09:26:41.114Z",
          "last_seen": null,
          "secret_since": null
        },
        {
          "peer_id": "0202020202020202020202020202020202020202020202020202020202020202",
          "since": "2026-11-21T09:26:41.114Z",
          "last_seen": "2026-11-21T09:26:41.114Z",
          "secret_since": "2026-11-21T09:26:41.114Z"
        }
      ]
    }
  ],
  "warnings": [
    {
      "what": "over_quota",
      "member": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": null
      }
    },
    {
      "what": "invite_reused",
      "members": [
        {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        }
      ]
    },
    {
      "what": "stranger",
      "peer_id": "0202020202020202020202020202020202020202020202020202020202020202"
    }
  ],
  "loss_warnings": [
    {
      "what": "unknown_to",
      "member": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": null
      }
    },
    {
      "what": "unanswered"
    },
    {
      "what": "return_waits"
    }
  ],
  "left": [
    {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": null
    }
  ],
  "access": "key_elsewhere"
};

export const newsBatch: NewsBatch = {
  "events": [
    {
      "arrival": "local",
      "author": {
        "name": null,
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
      },
      "bookmarked_at": "2026-11-21T09:26:41.114Z",
      "deleted_at": "2026-11-21T09:26:41.114Z",
      "delivery": {
        "confirmed": null,
        "files_unconfirmed_since": null,
        "people": null,
        "reach": "somebody"
      },
      "earlier_topic_id": "0404040404040404040404040404040404040404040404040404040404040404",
      "edited": null,
      "event": {
        "content": "",
        "created_at": 1795253201,
        "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
        "kind": 1,
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b",
        "tags": [
          [
            "ms",
            "114"
          ]
        ]
      },
      "external_files": [
        "a url"
      ],
      "files": [
        {
          "alt": "words",
          "blurhash": null,
          "have": 0,
          "height": 1,
          "held_by": 0,
          "id": "0808080808080808080808080808080808080808080808080808080808080808-1",
          "is_hidden": false,
          "is_kept": false,
          "is_wanted": false,
          "kind": "picture",
          "n": 1,
          "name": "a name",
          "providers": 0,
          "size": 1,
          "state": "absent",
          "type": "image/jpeg",
          "unconfirmed_since": null,
          "url": "a url",
          "width": 1
        }
      ],
      "parent": {
        "author": {
          "name": null,
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
        },
        "line": "words",
        "state": "here"
      },
      "quote": null,
      "reactions": [
        {
          "by": [
            {
              "name": null,
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
            }
          ],
          "content": "+",
          "count": 1,
          "own": null
        },
        {
          "by": [
            {
              "name": null,
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
            }
          ],
          "content": "+",
          "count": 1,
          "own": "0606060606060606060606060606060606060606060606060606060606060606"
        }
      ],
      "received_at": "2026-11-21T09:26:41.114Z",
      "replies": {
        "count": 1,
        "last_at": "2026-11-21T09:26:41.114Z",
        "last_by": {
          "name": null,
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
        }
      },
      "reply": {
        "parent": "0505050505050505050505050505050505050505050505050505050505050505",
        "root": "0404040404040404040404040404040404040404040404040404040404040404"
      },
      "state": {
        "held_by": 1,
        "sent_to": 1,
        "stored": true
      },
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "post"
    },
    {
      "arrival": "live",
      "author": {
        "name": null,
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
      },
      "bookmarked_at": "2026-11-21T09:26:41.114Z",
      "deleted_at": "2026-11-21T09:26:41.114Z",
      "delivery": {
        "confirmed": null,
        "files_unconfirmed_since": null,
        "people": null,
        "reach": "somebody"
      },
      "earlier_topic_id": "0404040404040404040404040404040404040404040404040404040404040404",
      "edited": null,
      "event": {
        "content": "",
        "created_at": 1795253201,
        "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
        "kind": 1,
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b",
        "tags": [
          [
            "ms",
            "114"
          ]
        ]
      },
      "external_files": [
        "a url"
      ],
      "files": [
        {
          "alt": "words",
          "blurhash": null,
          "have": 0,
          "height": 1,
          "held_by": 0,
          "id": "0808080808080808080808080808080808080808080808080808080808080808-1",
          "is_hidden": false,
          "is_kept": false,
          "is_wanted": false,
          "kind": "picture",
          "n": 1,
          "name": "a name",
          "providers": 0,
          "size": 1,
          "state": "absent",
          "type": "image/jpeg",
          "unconfirmed_since": null,
          "url": "a url",
          "width": 1
        }
      ],
      "parent": {
        "author": {
          "name": null,
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
        },
        "line": "words",
        "state": "here"
      },
      "quote": null,
      "reactions": [
        {
          "by": [
            {
              "name": null,
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
            }
          ],
          "content": "+",
          "count": 1,
          "own": null
        },
        {
          "by": [
            {
              "name": null,
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
            }
          ],
          "content": "+",
          "count": 1,
          "own": "0606060606060606060606060606060606060606060606060606060606060606"
        }
      ],
      "received_at": "2026-11-21T09:26:41.114Z",
      "replies": {
        "count": 1,
        "last_at": "2026-11-21T09:26:41.114Z",
        "last_by": {
          "name": null,
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
        }
      },
      "reply": {
        "parent": "0505050505050505050505050505050505050505050505050505050505050505",
        "root": "0404040404040404040404040404040404040404040404040404040404040404"
      },
      "state": {
        "held_by": 1,
        "sent_to": 1,
        "stored": true
      },
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "post"
    },
    {
      "arrival": "fetched",
      "author": {
        "name": null,
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
      },
      "bookmarked_at": "2026-11-21T09:26:41.114Z",
      "deleted_at": "2026-11-21T09:26:41.114Z",
      "delivery": {
        "confirmed": null,
        "files_unconfirmed_since": null,
        "people": null,
        "reach": "somebody"
      },
      "earlier_topic_id": "0404040404040404040404040404040404040404040404040404040404040404",
      "edited": null,
      "event": {
        "content": "",
        "created_at": 1795253201,
        "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
        "kind": 1,
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b",
        "tags": [
          [
            "ms",
            "114"
          ]
        ]
      },
      "external_files": [
        "a url"
      ],
      "files": [
        {
          "alt": "words",
          "blurhash": null,
          "have": 0,
          "height": 1,
          "held_by": 0,
          "id": "0808080808080808080808080808080808080808080808080808080808080808-1",
          "is_hidden": false,
          "is_kept": false,
          "is_wanted": false,
          "kind": "picture",
          "n": 1,
          "name": "a name",
          "providers": 0,
          "size": 1,
          "state": "absent",
          "type": "image/jpeg",
          "unconfirmed_since": null,
          "url": "a url",
          "width": 1
        }
      ],
      "parent": {
        "author": {
          "name": null,
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
        },
        "line": "words",
        "state": "here"
      },
      "quote": null,
      "reactions": [
        {
          "by": [
            {
              "name": null,
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
            }
          ],
          "content": "+",
          "count": 1,
          "own": null
        },
        {
          "by": [
            {
              "name": null,
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
            }
          ],
          "content": "+",
          "count": 1,
          "own": "0606060606060606060606060606060606060606060606060606060606060606"
        }
      ],
      "received_at": "2026-11-21T09:26:41.114Z",
      "replies": {
        "count": 1,
        "last_at": "2026-11-21T09:26:41.114Z",
        "last_by": {
          "name": null,
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
        }
      },
      "reply": {
        "parent": "0505050505050505050505050505050505050505050505050505050505050505",
        "root": "0404040404040404040404040404040404040404040404040404040404040404"
      },
      "state": {
        "held_by": 1,
        "sent_to": 1,
        "stored": true
      },
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "post"
    },
    {
      "id": "0404040404040404040404040404040404040404040404040404040404040404",
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "post_changed"
    },
    {
      "author": {
        "name": "a name",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
      },
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "profile"
    },
    {
      "id": "0404040404040404040404040404040404040404040404040404040404040404",
      "state": {
        "held_by": 0,
        "sent_to": 0,
        "stored": true
      },
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "post_state"
    },
    {
      "after_ms": 1,
      "found_by": "dht",
      "peer": "0202020202020202020202020202020202020202020202020202020202020202",
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "peer_joined"
    },
    {
      "author": {
        "name": null,
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
      },
      "peer": "0202020202020202020202020202020202020202020202020202020202020202",
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "peer_author"
    },
    {
      "peer": "0202020202020202020202020202020202020202020202020202020202020202",
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "peer_left"
    },
    {
      "new": 1,
      "peer": "0202020202020202020202020202020202020202020202020202020202020202",
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "sync"
    },
    {
      "fetched": 1,
      "of": 2,
      "peer": "0202020202020202020202020202020202020202020202020202020202020202",
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "progress"
    },
    {
      "stalled": null,
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "storage"
    },
    {
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "read"
    },
    {
      "file": {
        "have": 0,
        "held_by": 0,
        "id": "0808080808080808080808080808080808080808080808080808080808080808-1",
        "is_hidden": false,
        "is_kept": false,
        "is_wanted": false,
        "providers": 0,
        "state": "no_room",
        "unconfirmed_since": null
      },
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "file"
    },
    {
      "author": {
        "name": "a name",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
      },
      "change": "came",
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "member"
    },
    {
      "author": {
        "name": "a name",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
      },
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "unknown_to"
    },
    {
      "author": {
        "name": "a name",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
      },
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "invited"
    },
    {
      "standing": "in",
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "standing"
    },
    {
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "topic_joined"
    },
    {
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "topic_left"
    },
    {
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "resync"
    },
    {
      "author": {
        "name": "a name",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
      },
      "clock": {
        "counter": 1,
        "ms": 1795253201114
      },
      "expires_at": "2026-11-21T09:26:41.114Z",
      "file": {
        "alt": "words",
        "blurhash": null,
        "have": 0,
        "height": 1,
        "held_by": 0,
        "id": "0808080808080808080808080808080808080808080808080808080808080808-1",
        "is_hidden": false,
        "is_kept": false,
        "is_wanted": false,
        "kind": "picture",
        "n": 1,
        "name": "a name",
        "providers": 0,
        "size": 1,
        "state": "absent",
        "type": "image/jpeg",
        "unconfirmed_since": null,
        "url": "a url",
        "width": 1
      },
      "key": "config/colour",
      "outcome": "won",
      "received_at": "2026-11-21T09:26:41.114Z",
      "revision": "0404040404040404040404040404040404040404040404040404040404040404",
      "state": {
        "held_by": 0,
        "sent_to": 0,
        "stored": true
      },
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "entry",
      "value": "indigo",
      "written_at": "2026-11-21T09:26:41.114Z"
    },
    {
      "author": {
        "name": "a name",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
      },
      "clock": {
        "counter": 1,
        "ms": 1795253201114
      },
      "expires_at": null,
      "key": "config/colour",
      "outcome": "lost",
      "received_at": "2026-11-21T09:26:41.114Z",
      "revision": "0404040404040404040404040404040404040404040404040404040404040404",
      "state": {
        "held_by": 0,
        "sent_to": 0,
        "stored": true
      },
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "entry",
      "value_base64": "/wA=",
      "written_at": "2026-11-21T09:26:41.114Z"
    },
    {
      "author": {
        "name": "a name",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101"
      },
      "clock": {
        "counter": 1,
        "ms": 1795253201114
      },
      "expires_at": null,
      "key": "config/colour",
      "outcome": "deleted",
      "received_at": "2026-11-21T09:26:41.114Z",
      "revision": "0404040404040404040404040404040404040404040404040404040404040404",
      "state": {
        "held_by": 0,
        "sent_to": 0,
        "stored": true
      },
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "entry",
      "written_at": "2026-11-21T09:26:41.114Z"
    },
    {
      "state": "starting",
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "state"
    },
    {
      "state": "listening",
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "state"
    },
    {
      "state": "discovering",
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "state"
    },
    {
      "state": "connecting",
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "state"
    },
    {
      "state": "joined",
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "state"
    },
    {
      "state": "syncing",
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "state"
    },
    {
      "state": "alone",
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "state"
    },
    {
      "stalled": {
        "reason": "disk_full",
        "since": "2026-11-21T09:26:41.114Z"
      },
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "storage"
    },
    {
      "stalled": {
        "reason": "disk_low",
        "since": "2026-11-21T09:26:41.114Z"
      },
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "storage"
    },
    {
      "stalled": {
        "reason": "read_only",
        "since": "2026-11-21T09:26:41.114Z"
      },
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "storage"
    },
    {
      "stalled": {
        "reason": "database",
        "since": "2026-11-21T09:26:41.114Z"
      },
      "topic": "lobby",
      "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
      "type": "storage"
    },
    {
      "topic": null,
      "topic_id": null,
      "type": "resync"
    }
  ],
  "named": "lobby",
  "has_link": true,
  "opens_inbox": true
};

export const ownDevicesView: OwnDevicesView = {
  "devices": [
    {
      "peer_id": "0202020202020202020202020202020202020202020202020202020202020202",
      "device": "0303030303030303030303030303030303030303030303030303030303030303",
      "is_this": true,
      "since": null,
      "last_seen": null,
      "topics": [],
      "lacks": null,
      "name": null,
      "kind": null,
      "has_no_owner_keys": false
    },
    {
      "peer_id": "0202020202020202020202020202020202020202020202020202020202020202",
      "device": "0303030303030303030303030303030303030303030303030303030303030303",
      "is_this": false,
      "since": "2026-11-21T09:26:41.114Z",
      "last_seen": "2026-11-21T09:26:41.114Z",
      "topics": [],
      "lacks": 1,
      "name": "laptop",
      "kind": "full",
      "has_no_owner_keys": false
    }
  ],
  "topics": 1,
  "can_add": true,
  "is_closed": false,
  "is_removed": false,
  "paired_at": "2026-11-21T09:26:41.114Z",
  "checklist": {
    "removed": [
      {
        "peer_id": "0404040404040404040404040404040404040404040404040404040404040404",
        "name": null,
        "is_wiped": false,
        "has_no_owner_keys": false
      }
    ],
    "unpaired": [
      "0505050505050505050505050505050505050505050505050505050505050505"
    ],
    "lines": [
      {
        "topic": "lobby",
        "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
        "cure": {
          "what": "talk_anew",
          "with": "0101010101010101010101010101010101010101010101010101010101010101"
        },
        "heard": [
          {
            "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
            "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
            "name": null
          }
        ],
        "unheard": [
          {
            "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
            "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
            "name": null
          }
        ],
        "is_quiet": false,
        "replacement": {
          "what": "phone",
          "people": [
            {
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "name": null
            }
          ],
          "words": "able acorn actor adobe agent"
        },
        "open_invites": {
          "count": 1,
          "can_revoke": false,
          "admins": [
            {
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "name": null
            }
          ]
        },
        "newcomers": [
          {
            "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
            "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
            "name": null
          }
        ]
      }
    ],
    "open_requests": [
      "0101010101010101010101010101010101010101010101010101010101010101"
    ],
    "elsewhere": [
      {
        "peer_id": "0606060606060606060606060606060606060606060606060606060606060606",
        "lines": []
      }
    ],
    "still_in": [
      {
        "topic": "lobby",
        "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
        "person": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        },
        "peer_id": "0707070707070707070707070707070707070707070707070707070707070707",
        "removed_in": "family"
      }
    ],
    "is_backed_up": false
  }
};

export const operationView: OperationView = {
  "id": 1,
  "kind": "backup",
  "progress": {
    "step": "copying",
    "done": 7,
    "total": 100
  },
  "is_finished": false
};

export const pairingOffer: PairingOffer = {
  "operation": 2,
  "ticket": "kukuridevice1abc",
  "expires_at": "2026-11-21T09:26:41.114Z"
};

export const peerView: PeerView[] = [
  {
    "id": "0202020202020202020202020202020202020202020202020202020202020202",
    "author": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": "a name"
    },
    "name": "a name",
    "path": "direct",
    "rtt_ms": 1,
    "clock_skew_ms": -1,
    "found_by": "ticket",
    "found_after_ms": 1,
    "topics": [
      "lobby"
    ],
    "topic_ids": [
      "0303030303030303030303030303030303030303030303030303030303030303"
    ],
    "connected_at": "2026-11-21T09:26:41.114Z"
  },
  {
    "id": "0202020202020202020202020202020202020202020202020202020202020202",
    "author": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": "a name"
    },
    "name": "a name",
    "path": "relay",
    "rtt_ms": 1,
    "clock_skew_ms": -1,
    "found_by": "known",
    "found_after_ms": 1,
    "topics": [
      "lobby"
    ],
    "topic_ids": [
      "0303030303030303030303030303030303030303030303030303030303030303"
    ],
    "connected_at": "2026-11-21T09:26:41.114Z"
  },
  {
    "id": "0202020202020202020202020202020202020202020202020202020202020202",
    "author": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": "a name"
    },
    "name": "a name",
    "path": "lan",
    "rtt_ms": 1,
    "clock_skew_ms": -1,
    "found_by": "mdns",
    "found_after_ms": 1,
    "topics": [
      "lobby"
    ],
    "topic_ids": [
      "0303030303030303030303030303030303030303030303030303030303030303"
    ],
    "connected_at": "2026-11-21T09:26:41.114Z"
  },
  {
    "id": "0202020202020202020202020202020202020202020202020202020202020202",
    "author": null,
    "name": null,
    "path": "none",
    "rtt_ms": null,
    "clock_skew_ms": null,
    "found_by": "dht",
    "found_after_ms": 1,
    "topics": [
      "lobby"
    ],
    "topic_ids": [
      "0303030303030303030303030303030303030303030303030303030303030303"
    ],
    "connected_at": "2026-11-21T09:26:41.114Z"
  },
  {
    "id": "0202020202020202020202020202020202020202020202020202020202020202",
    "author": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": "a name"
    },
    "name": "a name",
    "path": "direct",
    "rtt_ms": 1,
    "clock_skew_ms": -1,
    "found_by": "bootstrap",
    "found_after_ms": 1,
    "topics": [
      "lobby"
    ],
    "topic_ids": [
      "0303030303030303030303030303030303030303030303030303030303030303"
    ],
    "connected_at": "2026-11-21T09:26:41.114Z"
  },
  {
    "id": "0202020202020202020202020202020202020202020202020202020202020202",
    "author": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": "a name"
    },
    "name": "a name",
    "path": "relay",
    "rtt_ms": 1,
    "clock_skew_ms": -1,
    "found_by": "manual",
    "found_after_ms": 1,
    "topics": [
      "lobby"
    ],
    "topic_ids": [
      "0303030303030303030303030303030303030303030303030303030303030303"
    ],
    "connected_at": "2026-11-21T09:26:41.114Z"
  },
  {
    "id": "0202020202020202020202020202020202020202020202020202020202020202",
    "author": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": "a name"
    },
    "name": "a name",
    "path": "lan",
    "rtt_ms": 1,
    "clock_skew_ms": -1,
    "found_by": "neighbour",
    "found_after_ms": 1,
    "topics": [
      "lobby"
    ],
    "topic_ids": [
      "0303030303030303030303030303030303030303030303030303030303030303"
    ],
    "connected_at": "2026-11-21T09:26:41.114Z"
  },
  {
    "id": "0202020202020202020202020202020202020202020202020202020202020202",
    "author": null,
    "name": null,
    "path": "none",
    "rtt_ms": null,
    "clock_skew_ms": null,
    "found_by": "inbound",
    "found_after_ms": 1,
    "topics": [
      "lobby"
    ],
    "topic_ids": [
      "0303030303030303030303030303030303030303030303030303030303030303"
    ],
    "connected_at": "2026-11-21T09:26:41.114Z"
  }
];

export const posts: Posts = {
  "topic": {
    "name": "lobby",
    "id": "0303030303030303030303030303030303030303030303030303030303030303",
    "visibility": "public",
    "epoch": 1,
    "title": "Hall",
    "original_title": "Lobby",
    "notify": "mine",
    "state": "syncing",
    "neighbours": 1,
    "posts": 1,
    "unread": 1,
    "late": 1,
    "dated_ahead": 1,
    "last_post_at": "2026-11-21T09:26:41.114Z",
    "complete_since": "2026-11-21T09:26:41.114Z",
    "stored_bytes": 1,
    "spared_bytes": 0,
    "current_bytes": 0,
    "ceiling_bytes": 1,
    "fingerprint": "ab",
    "complete_with": 1,
    "in_step": [
      {
        "peer": "0707070707070707070707070707070707070707070707070707070707070707",
        "since": "2026-11-21T09:26:41.114Z",
        "last": "2026-11-21T09:26:41.114Z"
      }
    ],
    "out_of_step": [
      {
        "peer": "0303030303030303030303030303030303030303030303030303030303030303",
        "last": "1970-01-01T00:00:00.001Z"
      }
    ],
    "stalled": {
      "reason": "disk_full",
      "since": "2026-11-21T09:26:41.114Z"
    },
    "limits": {
      "is_flooded": true,
      "is_full": true,
      "is_circle_flooded": false
    },
    "clock": {
      "members": 0,
      "dispute": null,
      "is_synchronised": null
    },
    "counters": {
      "foreign": 0,
      "other_version": 0,
      "malformed": 0,
      "forged": 0,
      "refused": 0,
      "outdated": 0,
      "duplicates": 0,
      "delayed": 0,
      "dropped": 0,
      "lagged": 0,
      "deaf": 0,
      "stored": 0,
      "not_stored": 0
    },
    "flow": {
      "delivered": 0,
      "delivery_ms": null,
      "delivery_slow_ms": null,
      "incoming": 0,
      "missing": 0
    }
  },
  "posts": [
    {
      "event": {
        "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "created_at": 1795253201,
        "kind": 1,
        "tags": [
          [
            "t",
            "lobby"
          ],
          [
            "ms",
            "114"
          ]
        ],
        "content": "words",
        "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"
      },
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": null
      },
      "received_at": "2026-11-21T09:26:41.114Z",
      "state": {
        "stored": true,
        "sent_to": 1,
        "held_by": 1
      },
      "reply": null,
      "replies": {
        "count": 0,
        "last_at": null,
        "last_by": null
      },
      "reactions": [],
      "deleted_at": null,
      "edited": null,
      "bookmarked_at": null,
      "quote": null
    },
    {
      "event": {
        "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "created_at": 1795253201,
        "kind": 1,
        "tags": [
          [
            "t",
            "lobby"
          ],
          [
            "ms",
            "114"
          ]
        ],
        "content": "words",
        "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"
      },
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": null
      },
      "received_at": "2026-11-21T09:26:41.114Z",
      "state": {
        "stored": true,
        "sent_to": 1,
        "held_by": 1
      },
      "reply": {
        "root": "0404040404040404040404040404040404040404040404040404040404040404",
        "parent": "0505050505050505050505050505050505050505050505050505050505050505"
      },
      "replies": {
        "count": 1,
        "last_at": "2026-11-21T09:26:41.114Z",
        "last_by": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        }
      },
      "reactions": [
        {
          "content": "+",
          "count": 1,
          "own": null,
          "by": [
            {
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "name": null
            }
          ]
        },
        {
          "content": "+",
          "count": 1,
          "own": "0606060606060606060606060606060606060606060606060606060606060606",
          "by": [
            {
              "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
              "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
              "name": null
            }
          ]
        }
      ],
      "deleted_at": "2026-11-21T09:26:41.114Z",
      "edited": {
        "id": "0707070707070707070707070707070707070707070707070707070707070707",
        "text": "other words",
        "at": "2026-11-21T09:26:41.114Z"
      },
      "bookmarked_at": "2026-11-21T09:26:41.114Z",
      "quote": {
        "id": "0909090909090909090909090909090909090909090909090909090909090909",
        "words": "words",
        "from": "cats",
        "post": {
          "event": {
            "id": "0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a0a",
            "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
            "created_at": 1795253201,
            "kind": 1,
            "tags": [
              [
                "t",
                "lobby"
              ],
              [
                "ms",
                "114"
              ]
            ],
            "content": "words",
            "sig": "0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b0b"
          },
          "author": {
            "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
            "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
            "name": null
          },
          "received_at": "2026-11-21T09:26:41.114Z",
          "state": {
            "stored": true,
            "sent_to": 1,
            "held_by": 1
          },
          "reply": null,
          "replies": {
            "count": 0,
            "last_at": null,
            "last_by": null
          },
          "reactions": [],
          "deleted_at": null,
          "edited": null,
          "bookmarked_at": null,
          "quote": null
        },
        "is_muted": false,
        "hidden_by": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        }
      },
      "files": [
        {
          "n": 1,
          "id": "0808080808080808080808080808080808080808080808080808080808080808-1",
          "url": "a url",
          "name": "a name",
          "type": "image/jpeg",
          "kind": "picture",
          "size": 1,
          "width": 1,
          "height": 1,
          "blurhash": null,
          "alt": "words",
          "state": "absent",
          "have": 0,
          "is_wanted": false,
          "providers": 0,
          "held_by": 0,
          "unconfirmed_since": null,
          "is_kept": false,
          "is_hidden": false
        }
      ],
      "external_files": [
        "a url"
      ],
      "parent": {
        "state": "here",
        "author": {
          "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
          "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
          "name": null
        },
        "line": "words"
      },
      "delivery": {
        "reach": "somebody",
        "confirmed": null,
        "people": null,
        "files_unconfirmed_since": null
      },
      "earlier_topic_id": "0404040404040404040404040404040404040404040404040404040404040404"
    }
  ]
};

export const profileView: ProfileView[] = [
  {
    "author": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": null
    },
    "about": null
  },
  {
    "author": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": null
    },
    "about": "words"
  }
];

export const personView: PersonView[] = [
  {
    "author": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": "a name"
    },
    "about": null,
    "topics": [
      "lobby"
    ],
    "topic_ids": [
      "0303030303030303030303030303030303030303030303030303030303030303"
    ],
    "is_muted": false
  },
  {
    "author": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": "a name"
    },
    "about": "words",
    "topics": [
      "lobby"
    ],
    "topic_ids": [
      "0303030303030303030303030303030303030303030303030303030303030303"
    ],
    "is_muted": true
  }
];

export const receiptsView: ReceiptsView = {
  "delivery": {
    "reach": "somebody",
    "confirmed": 1,
    "people": 2,
    "files_unconfirmed_since": null
  },
  "recipients": [
    {
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": null
      },
      "has_it": true,
      "at": "2026-11-21T09:26:41.114Z"
    },
    {
      "author": {
        "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
        "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
        "name": null
      },
      "has_it": false,
      "at": null
    }
  ]
};

export const requestView: RequestView[] = [
  {
    "id": "0505050505050505050505050505050505050505050505050505050505050505",
    "by": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": "a name"
    },
    "topic": "lobby",
    "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
    "invited_to": null,
    "at": "2026-11-21T09:26:41.114Z",
    "expires_at": "2026-11-21T09:26:41.114Z",
    "is_known": true,
    "anew_words": "one two"
  },
  {
    "id": "0505050505050505050505050505050505050505050505050505050505050505",
    "by": {
      "pubkey": "0101010101010101010101010101010101010101010101010101010101010101",
      "npub": "npub1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs8j9gdm",
      "name": "a name"
    },
    "topic": "lobby",
    "topic_id": "0303030303030303030303030303030303030303030303030303030303030303",
    "invited_to": "den",
    "at": "2026-11-21T09:26:41.114Z",
    "expires_at": "2026-11-21T09:26:41.114Z",
    "is_known": false,
    "anew_words": null
  }
];

export const settingsView: SettingsView[] = [
  {
    "theme": "light",
    "language": "en",
    "notifications": true,
    "enter_posts": true,
    "text_size": 100,
    "single_keys": true,
    "notification_text": false,
    "show_entries": false,
    "keep_running": true,
    "was_asked_before_closing": false,
    "is_started": true,
    "network_mode": "internet",
    "dht": true,
    "mdns": true,
    "known_peers": true,
    "bootstrap": [
      "a peer"
    ],
    "peers": [],
    "files_fetch": "auto",
    "files_carry": true,
    "files_bytes_max": 5368709120,
    "fixed": [
      "a key"
    ],
    "needs_restart": true,
    "has_tray": true,
    "start_at_login": true,
    "config_path": "/a/path",
    "log_dir": "/a/path",
    "data_dir": "/a/path",
    "version": "0.0.0"
  },
  {
    "theme": "dark",
    "language": "ja",
    "notifications": true,
    "enter_posts": true,
    "text_size": 100,
    "single_keys": true,
    "notification_text": false,
    "show_entries": false,
    "keep_running": true,
    "was_asked_before_closing": false,
    "is_started": true,
    "network_mode": "serverless",
    "dht": true,
    "mdns": true,
    "known_peers": true,
    "bootstrap": [
      "a peer"
    ],
    "peers": [],
    "files_fetch": "auto",
    "files_carry": true,
    "files_bytes_max": 5368709120,
    "fixed": [
      "a key"
    ],
    "needs_restart": true,
    "has_tray": true,
    "start_at_login": true,
    "config_path": "/a/path",
    "log_dir": "/a/path",
    "data_dir": "/a/path",
    "version": "0.0.0"
  },
  {
    "theme": "system",
    "language": "en",
    "notifications": true,
    "enter_posts": true,
    "text_size": 100,
    "single_keys": true,
    "notification_text": false,
    "show_entries": false,
    "keep_running": true,
    "was_asked_before_closing": false,
    "is_started": true,
    "network_mode": "lan",
    "dht": true,
    "mdns": true,
    "known_peers": true,
    "bootstrap": [
      "a peer"
    ],
    "peers": [],
    "files_fetch": "auto",
    "files_carry": true,
    "files_bytes_max": 5368709120,
    "fixed": [
      "a key"
    ],
    "needs_restart": true,
    "has_tray": true,
    "start_at_login": true,
    "config_path": "/a/path",
    "log_dir": "/a/path",
    "data_dir": "/a/path",
    "version": "0.0.0"
  }
];

export const ticketView: TicketView = {
  "ticket": "kukuri1",
  "id": "0404040404040404040404040404040404040404040404040404040404040404",
  "once": true,
  "expires_at": "2026-11-21T09:26:41.114Z",
  "words": "one two",
  "has_meeting_place": true
};
