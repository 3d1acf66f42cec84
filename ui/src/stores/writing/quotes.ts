// Sends a quote after its dialog has closed. The dialog comes back with the words if that fails.
import * as ipc from "../../ipc";
import type { PostView, TopicId } from "../../ipc/bindings";
import { enqueue } from "./outbox";
import { useToasts } from "../app/toasts";
import { useTopics } from "../topics/topics";
import { useView, whenNoDialogIsOpen, type UnsentQuote } from "../app/view";

type Quote = {
  topic: TopicId;
  post: PostView;
  words: string;
  into: TopicId;
  /** The timer that the dialog showed, 0 for none. The node refuses the quote if it has changed. */
  timerMs: number;
};

export async function sendQuote(quote: Quote, allowsSecret: boolean): Promise<void> {
  const { topic, post, into } = quote;
  const unsent = await enqueue(() => send(quote, allowsSecret), into);
  if (unsent !== null) {
    whenNoDialogIsOpen(() => {
      useView.getState().setOverlay({ kind: "quote", topic, post, unsent });
    });
    return;
  }
  const target = useTopics.getState().topics.find(({ id }) => id === into);
  if (into === topic || target === undefined) return;
  useToasts.getState().show({
    kind: "done",
    text: (t) => t.quote.sentTo(target.name),
    action: {
      label: (t) => t.open,
      run: () => {
        useView.getState().openTopic(into);
      },
    },
  });
}

async function send(quote: Quote, allowsSecret: boolean): Promise<UnsentQuote | null> {
  const { topic, post, words, into, timerMs } = quote;
  try {
    const secret = allowsSecret ? null : await ipc.findSecret(words);
    if (secret !== null) return { words, into, error: null, secret };
    await ipc.quote(topic, post.event.id, words, into === topic ? null : into, timerMs);
    return null;
  } catch (thrown) {
    return { words, into, error: ipc.errorOf(thrown), secret: null };
  }
}
