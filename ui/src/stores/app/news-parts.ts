// Sorts a batch of events by topic and kind, so that every store can apply it in one update. Pure.
import type {
  AuthorView,
  EntryView,
  FileProgress,
  NewsBatch,
  PostState,
  PostView,
} from "../../ipc/bindings";

export type TopicNews = {
  posts: PostView[];
  /** Writes that count, in the order in which they were told. */
  entries: EntryView[];
  states: Map<string, PostState>;
  changed: Set<string>;
  /** The latest state of each file that changed. */
  files: Map<string, FileProgress>;
  /** Somebody came or went, which changes how many people should have a post. */
  hasOtherMembers: boolean;
  authors: Map<string, AuthorView>;
};

export type NewsParts = {
  byTopic: Map<string, TopicNews>;
  /** Topics to be read again; null stands for all. */
  resync: Set<string | null>;
  /** Topics whose community has changed, and whether their posts may have changed with it. */
  communities: Map<string, boolean>;
  arrivals: { topic: string; peer: string; after_ms: number }[];
  /** Whether counts or states of topics may have changed, and who is connected. */
  touchesTopics: boolean;
  touchesPeers: boolean;
  /** Whether somebody sent a request, or one was answered by what happened. */
  touchesRequests: boolean;
  /** Whether the inbox was read, and whether the preferences of a topic changed, on any device. */
  touchesInbox: boolean;
  touchesPreferences: boolean;
  /** Whether somebody came to a private topic, went, or may do more. */
  touchesRosters: boolean;
  /** Whether a topic was joined or left. */
  touchesLeft: boolean;
  /** Whether a topic was read, on any device. */
  touchesReadMarks: boolean;
  /** Whether the members of a private topic changed. */
  touchesMembers: boolean;
  /** Whether a nickname changed, on any device. */
  touchesNames: boolean;
  /** Whether somebody came online, went away, or began or stopped to type. */
  touchesPresence: boolean;
  /** Whether the photo of a person or a topic changed. */
  touchesPhotos: boolean;
};

/** The delivery of a post that was written on this device just now. */
const WAITING = {
  reach: "waiting",
  confirmed: null,
  people: null,
  files_unconfirmed_since: null,
} as const;

export const noNews = (): TopicNews => ({
  posts: [],
  entries: [],
  states: new Map(),
  changed: new Set(),
  files: new Map(),
  hasOtherMembers: false,
  authors: new Map(),
});

export function partsOf(batch: NewsBatch): NewsParts {
  const parts: NewsParts = {
    byTopic: new Map(),
    resync: new Set(),
    communities: new Map(),
    arrivals: [],
    touchesTopics: false,
    touchesPeers: false,
    touchesInbox: false,
    touchesPreferences: false,
    touchesRosters: false,
    touchesLeft: false,
    touchesReadMarks: false,
    touchesMembers: false,
    touchesNames: false,
    touchesPresence: false,
    touchesPhotos: false,
    touchesRequests: false,
  };
  const of = (topic: string): TopicNews => {
    let news = parts.byTopic.get(topic);
    if (news === undefined) {
      news = noNews();
      parts.byTopic.set(topic, news);
    }
    return news;
  };
  for (const event of batch.events) {
    if (event.changed === "photos") parts.touchesPhotos = true;
    if (event.topic_id === null) {
      if (event.type === "resync") parts.resync.add(null);
      if (event.changed === "inbox") parts.touchesInbox = parts.touchesRequests = true;
      // The lines of a talk that has not opened are in its view.
      if (event.changed === "inbox") parts.touchesTopics = true;
      if (event.changed === "key_requests") parts.touchesRequests = true;
      // A topic's view says whether it is marked as unread.
      if (event.changed === "preferences") parts.touchesPreferences = parts.touchesTopics = true;
      if (event.changed === "names") parts.touchesNames = true;
      if (event.changed === "presence") parts.touchesPresence = true;
      continue;
    }
    switch (event.type) {
      case "post": {
        const { type: _type, arrival, topic: _name, topic_id: topic, ...post } = event;
        of(topic).posts.push(arrival === "local" ? { delivery: WAITING, ...post } : post);
        parts.touchesTopics = true;
        break;
      }
      case "entry": {
        const { type: _type, topic: _name, topic_id: topic, ...entry } = event;
        of(topic).entries.push(entry);
        break;
      }
      case "post_state":
        of(event.topic_id).states.set(event.id, event.state);
        break;
      case "post_changed":
        of(event.topic_id).changed.add(event.id);
        break;
      case "file":
        of(event.topic_id).files.set(event.file.id, event.file);
        break;
      case "profile":
        of(event.topic_id).authors.set(event.author.pubkey, event.author);
        parts.touchesPeers = true;
        break;
      case "resync":
        parts.resync.add(event.topic_id);
        break;
      case "community":
        parts.communities.set(event.topic_id, true);
        break;
      case "newcomers":
        if (!parts.communities.has(event.topic_id)) parts.communities.set(event.topic_id, false);
        break;
      case "peer_joined":
        parts.arrivals.push({ topic: event.topic_id, peer: event.peer, after_ms: event.after_ms });
        parts.touchesPeers = true;
        parts.touchesTopics = true;
        parts.touchesRosters = true;
        break;
      case "peer_author":
        parts.touchesPeers = true;
        break;
      case "progress":
        // The state of the topic says that it goes on.
        break;
      case "peer_left":
        parts.touchesPeers = true;
        parts.touchesTopics = true;
        parts.touchesRosters = true;
        break;
      case "read":
        parts.touchesReadMarks = true;
        parts.touchesTopics = true;
        break;
      case "invited":
        parts.touchesRequests = true;
        break;
      case "member":
      case "standing":
        of(event.topic_id).hasOtherMembers = true;
        parts.touchesMembers = true;
        parts.touchesRequests = true;
        parts.touchesTopics = true;
        parts.touchesRosters = true;
        break;
      case "topic_joined":
      case "topic_left":
        parts.touchesTopics = true;
        parts.touchesLeft = true;
        break;
      default:
        parts.touchesTopics = true;
    }
  }
  return parts;
}
