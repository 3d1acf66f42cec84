// Opens links to public topics, and `#names`. Joins nothing and chooses no founder: a dialog asks first.
import { linkTo } from "../../domain/link";
import type { Text } from "../../i18n/en";
import * as ipc from "../../ipc";
import type { AuthorView, TopicId, TopicView } from "../../ipc/bindings";
import { normalized } from "./joining";
import { showPostById } from "../posts/navigation";
import { useToasts, whileIn } from "../app/toasts";
import { useTopics } from "./topics";
import { useView, whenNoDialogIsOpen } from "../app/view";

/** How long a linked post may take to arrive, and how often the node is asked for it meanwhile. */
const POST_WAIT_MS = 30_000;
const POST_PAUSE_MS = 500;

/** Reads a link, and returns what shows it. Throws why it cannot be read. */
export async function readTopicLink(link: string): Promise<() => void> {
  const preview = await ipc.previewLink(link);
  return () => {
    const joined = useTopics.getState().topics.find(({ id }) => id === preview.id);
    const founder = preview.founder?.pubkey ?? joined?.founder?.pubkey;
    if (joined !== undefined && founder === joined.founder?.pubkey) {
      void showLinked(joined.id, preview.post);
    } else useView.getState().setOverlay({ kind: "join-link", link, preview });
  };
}

export async function openTopicLink(link: string): Promise<void> {
  try {
    whenNoDialogIsOpen(await readTopicLink(link));
  } catch (thrown) {
    const error = ipc.errorOf(thrown);
    const isDamaged = error.problem.kind === "damaged_link";
    const text = ({ community }: Text) => community.link[isDamaged ? "damaged" : "notOpened"];
    useToasts.getState().show({ kind: "error", key: "link", text, error });
  }
}

/** Asks whether to follow this founder in a joined topic. */
export const offerFounder = (topic: TopicView, founder: AuthorView): Promise<void> =>
  openTopicLink(linkTo({ ...topic, founder }));

/** Opens the joined topic of this name, a public one first. Without one, offers to join. */
export function openHashtag(tag: string): void {
  const name = normalized(tag.slice(1));
  const named = useTopics.getState().topics.filter((topic) => topic.name === name);
  const joined = named.find(({ visibility }) => visibility === "public") ?? named[0];
  const { openTopic, setOverlay } = useView.getState();
  if (joined === undefined) setOverlay({ kind: "join", as: "public", name: tag.slice(1) });
  else openTopic(joined.id);
}

/** Opens a topic, and goes to the post once this device has it, unless the user has left by then. */
export async function showLinked(topic: TopicId, post: string | null): Promise<void> {
  useView.getState().openTopic(topic);
  if (post === null) return;
  const { show, close } = useToasts.getState();
  const lasts = whileIn(topic);
  const end = Date.now() + POST_WAIT_MS;
  let toast: number | undefined;
  while (lasts()) {
    // The timeline says what is wrong.
    const found = await ipc.readSome(topic, [post]).catch(() => []);
    if (found.length > 0) {
      if (lasts()) showPostById(topic, post);
      break;
    }
    if (Date.now() >= end) {
      show({ kind: "error", text: (t) => t.community.link.postMissing });
      break;
    }
    const text = (t: Text) => t.community.link.postWaits;
    toast ??= show({ kind: "trying", text, lifeMs: POST_WAIT_MS, lasts });
    await new Promise((resolve) => setTimeout(resolve, POST_PAUSE_MS));
  }
  if (toast !== undefined) close(toast);
}
