// The mark of a post that a thief may have written or edited.
import { useText } from "../../i18n";
import type { PostView } from "../../ipc/bindings";

export function Doubtful({ post }: { post: PostView }) {
  const p = useText().moves;
  return post.is_doubtful === true ? <span className="doubtful">{p.doubtful}</span> : null;
}
