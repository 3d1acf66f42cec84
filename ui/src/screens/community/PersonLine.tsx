// A person in a list of a community: face, name, and a note below it.
import type { MouseEvent, ReactNode } from "react";
import { Avatar } from "../../components/Avatar";
import { Name } from "../../components/Name";
import { AuthorKey } from "../../components/post/AuthorKey";
import type { AuthorView } from "../../ipc/bindings";

type PersonLineProps = {
  topic: string;
  author: AuthorView;
  remark?: ReactNode;
  /** Buttons at the end of the line. */
  children?: ReactNode;
  /** Makes the whole line a button. */
  onPress?: (event: MouseEvent) => void;
};

export function PersonLine({ topic, author, remark, children, onPress }: PersonLineProps) {
  const person = (
    <>
      <Avatar pubkey={author.pubkey} size={32} />
      <span className="grow">
        <span className="member-head">
          <Name author={author} />
          {author.name === null ? null : <AuthorKey author={author} topic={topic} />}
        </span>{" "}
        <span className="member-remark">{remark}</span>
      </span>
    </>
  );
  return onPress === undefined ? (
    <div className="member community-person">
      {person}
      {children}
    </div>
  ) : (
    <button type="button" className="member" onClick={onPress}>
      {person}
    </button>
  );
}
