// One row of the feed: a post, above it the day and the line before the first unread one, and the
// changes of members around it.
import { memo } from "react";
import { Divider } from "../../components/post/Divider";
import { Post, type PostProps } from "../../components/post/Post";
import type { Around, Change } from "../../domain/changes";
import { isEarlier } from "../../domain/moves";
import { writtenAt } from "../../domain/post";
import { dayOf } from "../../domain/time";
import { useIsLate } from "../private/useIsLate";
import { QuietLine } from "./QuietLine";

export type RowProps = Omit<PostProps, "isNamesake" | "isFormer" | "isLate"> & {
  namesakes: ReadonlySet<string>;
  /** Who belongs to the private topic; null where everybody does. */
  members: ReadonlySet<string> | null;
  around: Around | undefined;
  /** The quiet line that was chosen, if it is one of this row. */
  activeChange: string | null;
  day: string | null;
  news: string | null;
};

export const Row = memo(function Row(props: RowProps) {
  const { day, news, namesakes, members, around, activeChange, ...post } = props;
  const { pubkey } = post.post.event;
  const lines = (changes: readonly Change[]) =>
    changes.map((change) => (
      <QuietLine
        key={change.id}
        topic={post.topic}
        change={change}
        isActive={activeChange === change.id}
        onActive={(id) => post.onActive?.(id)}
      />
    ));
  const ownDay = dayOf(writtenAt(post.post));
  const isOfDay = (change: Change) => dayOf(change.at) === ownDay;
  const above = around?.above ?? [];
  // The author of an earlier post may have yet to come.
  const isFormer = members !== null && !members.has(pubkey) && !isEarlier(post.post);
  const isLate = useIsLate(post.topic, post.post, isFormer);
  return (
    <>
      {lines(above.filter((change) => !isOfDay(change)))}
      {day === null ? null : <Divider>{day}</Divider>}
      {lines(above.filter(isOfDay))}
      {news === null ? null : <Divider isNews>{news}</Divider>}
      <Post
        {...post}
        isNamesake={namesakes.has(pubkey)}
        isFormer={isFormer}
        isLate={isLate}
        isContinued={post.isContinued === true && !isLate}
      />
      {lines(around?.below ?? [])}
    </>
  );
});
