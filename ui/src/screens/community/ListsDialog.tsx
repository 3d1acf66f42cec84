// The members of a community, and what its timeline leaves out: newcomers, who hid what, and the plain topic.
// Everybody reads it; hosts also get buttons.
import { useState, type ReactNode } from "react";
import { Button } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { Dialog } from "../../components/Dialog";
import { Field } from "../../components/Field";
import { FilesLine } from "../../components/files/PostFiles";
import { Form } from "../../components/Form";
import { ErrorNotice } from "../../components/Notice";
import { PostText } from "../../components/post/PostText";
import { useRead } from "../../components/useRead";
import { keyOfNpub } from "../../domain/link";
import { isolated, nameOf, titleOf } from "../../domain/names";
import { shownTextOf, writtenAt } from "../../domain/post";
import { moment } from "../../domain/time";
import { useLanguage, useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AppError, AuthorView, CircleRole, PostView, TopicView } from "../../ipc/bindings";
import { useOwn } from "../../stores/app/app";
import { ROLES, useCommunity } from "../../stores/topics/community";
import { hide, showPostAgain, welcome } from "../../stores/topics/hosting";
import type { CommunityList } from "../../stores/app/view";
import { PersonLine } from "./PersonLine";

const LISTS: readonly CommunityList[] = ["members", "newcomers", "hidden", "all"];
/** How many more items "Show more" adds, and the most that one request reads. */
const STEP = 50;
const ITEMS_MAX = 500;
const NO_NAMES: readonly string[] = [];

type ListsProps = { topic: TopicView; first: CommunityList; onClose: () => void };

export function ListsDialog({ topic, first, onClose }: ListsProps) {
  const c = useText().community;
  const [list, setList] = useState(first);
  const role = useCommunity(topic.id)?.role;
  const List = { members: Members, newcomers: Newcomers, hidden: Hidden, all: AllPosts }[list];
  return (
    <Dialog isAtTop title={isolated(titleOf(topic))} onClose={onClose}>
      <div className="community-stack">
        <div className="segments" role="radiogroup" aria-label={c.hosts}>
          {LISTS.map((one) => (
            <label key={one} className="segment">
              <input
                type="radio"
                className="hidden-text"
                name="community-list"
                checked={list === one}
                onChange={() => {
                  setList(one);
                }}
              />
              {c.lists[one]}
            </label>
          ))}
        </div>
        <p className="help">{c.listMeans[list]}</p>
        <List topic={topic.id} role={role} />
      </div>
    </Dialog>
  );
}

/** `role` is the reader's. */
type ListProps = { topic: string; role: CircleRole | undefined };

function Members({ topic, role }: ListProps) {
  const c = useText().community;
  const [limit, setLimit] = useState(STEP);
  const { value, error } = useRead(ipc.circleMembers, [topic], { on: ROLES, topic });
  const more = () => {
    setLimit(limit + STEP);
  };
  return (
    <Items list="members" error={error} onMore={(value?.length ?? 0) > limit ? more : null}>
      {value?.slice(0, limit).map(({ author, role: theirs }, index) => (
        <li key={author.pubkey}>
          <PersonLine
            topic={topic}
            author={author}
            remark={c.roles[index === 0 ? "founder" : theirs === "host" ? "moderator" : "member"]}
          >
            {role === "host" && theirs === "member" ? (
              <Decide topic={topic} person={author} role={theirs} />
            ) : null}
          </PersonLine>
        </li>
      ))}
    </Items>
  );
}

function Newcomers({ topic, role }: ListProps) {
  const t = useText();
  const own = useOwn();
  const [limit, setLimit] = useState(STEP);
  const { value, error } = useRead(ipc.newcomers, [topic, limit], { on: ROLES, topic });
  const rows = useSteadyOrder(value, ({ author }) => author.pubkey);
  return (
    <>
      <Items
        list="newcomers"
        error={error}
        onMore={
          value?.length === limit && limit < ITEMS_MAX
            ? () => {
                setLimit(limit + STEP);
              }
            : null
        }
      >
        {rows?.map(({ author, posts, last_post, was_member }) => (
          <li key={author.pubkey}>
            <PersonLine
              topic={topic}
              author={author}
              remark={was_member ? t.community.wasMember : <Time at={writtenAt(last_post)} />}
            >
              {role === "host" ? <Decide topic={topic} person={author} role="newcomer" /> : null}
            </PersonLine>
            <Words post={last_post} />
            {posts < 2 ? null : (
              <PostsOf topic={topic} author={author} label={t.community.allOf(posts)} skips={1} />
            )}
          </li>
        ))}
      </Items>
      {role === "host" ? <WelcomeByKey topic={topic} /> : null}
      {role === "newcomer" && own !== null ? (
        <div>
          <Button size="small" onClick={() => void copyText(own.npub)}>
            {t.copyKey}
          </Button>
          <p className="help community-why">{t.community.overlooked}</p>
        </div>
      ) : null}
    </>
  );
}

/** Keeps the rows in the order in which they first came, so that no button moves under the pointer. */
function useSteadyOrder<T>(items: T[] | null, keyOf: (item: T) => string): T[] | undefined {
  const [positions] = useState(() => new Map<string, number>());
  for (const key of items?.map(keyOf) ?? [])
    if (!positions.has(key)) positions.set(key, positions.size);
  const positionOf = (item: T) => positions.get(keyOf(item)) ?? 0;
  return items?.slice().sort((a, b) => positionOf(a) - positionOf(b));
}

function Hidden({ topic, role }: ListProps) {
  const c = useText().community;
  const [limit, setLimit] = useState(STEP);
  const { value, error } = useRead(ipc.hiddenIn, [topic], { on: ROLES, topic });
  const more = () => {
    setLimit(limit + STEP);
  };
  return (
    <Items list="hidden" error={error} onMore={(value?.length ?? 0) > limit ? more : null}>
      {value?.slice(0, limit).map(({ author, post, by, at }) => {
        const remark = (
          <>
            {post === null ? null : `${c.onePost} · `}
            {c.hiddenBy(isolated(nameOf(by)))} · <Time at={Date.parse(at)} />
          </>
        );
        const undo =
          role !== "host" ? null : post !== null ? (
            <Button size="small" onClick={() => void showPostAgain(topic, post)}>
              {c.showAgain}
            </Button>
          ) : author === null ? null : (
            <Decide topic={topic} person={author} role="hidden" />
          );
        return (
          <li key={post ?? author?.pubkey}>
            {author === null ? (
              <div className="member community-person">
                <span className="member-remark grow">{remark}</span>
                {undo}
              </div>
            ) : (
              <>
                <PersonLine topic={topic} author={author} remark={remark}>
                  {undo}
                </PersonLine>
                <PostsOf topic={topic} author={author} label={c.theirPosts} skips={0} />
              </>
            )}
          </li>
        );
      })}
    </Items>
  );
}

/** The newest posts of the plain topic, `pages` steps of them. */
async function readAll(topic: string, author: string | null, pages: number): Promise<PostView[]> {
  const posts: PostView[] = [];
  for (let page = 0; page < pages && posts.length === page * STEP; page += 1) {
    const event = posts.at(-1)?.event.id;
    const before = event === undefined ? null : { event };
    posts.push(...(await ipc.readAll({ topic, limit: STEP, before, author, roots: false })).posts);
  }
  return posts;
}

function AllPosts({ topic, role }: ListProps) {
  const c = useText().community;
  const [pages, setPages] = useState(1);
  // Not again for each newcomer's post: in a flood nobody could read it.
  const { value, error, reload } = useRead(readAll, [topic, null, pages]);
  const more = () => {
    setPages(pages + 1);
  };
  return (
    <Items list="all" error={error} onMore={value?.length === pages * STEP ? more : null}>
      {value?.map((post) => (
        <li key={post.event.id}>
          <PersonLine
            topic={topic}
            author={post.author}
            remark={
              <>
                <Time at={writtenAt(post)} />
                {post.hidden_by !== undefined
                  ? ` · ${c.hiddenBy(isolated(nameOf(post.hidden_by)))}`
                  : post.role === "newcomer" && ` · ${c.roles.newcomer}`}
              </>
            }
          >
            {role === "host" && post.role === "newcomer" ? (
              <Decide topic={topic} person={post.author} role={post.role} onDone={reload} />
            ) : null}
          </PersonLine>
          <Words post={post} />
        </li>
      ))}
    </Items>
  );
}

type ItemsProps = {
  list: CommunityList;
  error: AppError | null;
  onMore: (() => void) | null;
  /** Undefined until they are read. */
  children: ReactNode[] | undefined;
};

function Items({ list, error, onMore, children }: ItemsProps) {
  const t = useText();
  return (
    <>
      {error === null ? null : <ErrorNotice error={error} title={t.readFailed} />}
      {children?.length === 0 ? (
        <p className="dialog-text">{t.community.listEmpty[list]}</p>
      ) : (
        <ul className="community-list">{children}</ul>
      )}
      {onMore === null ? null : <Button onClick={onMore}>{t.showMore}</Button>}
    </>
  );
}

type DecideProps = {
  topic: string;
  person: AuthorView;
  role: CircleRole;
  onDone?: () => Promise<void>;
};

/** A host's buttons for a person who has this role. */
function Decide({ topic, person, role, onDone }: DecideProps) {
  const c = useText().community;
  const name = isolated(nameOf(person));
  return (
    <span className="community-decide">
      {role === "member" ? null : (
        <Button
          size="small"
          aria-label={c.welcomePerson(name)}
          onClick={() => void welcome(topic, person).then(onDone)}
        >
          {c.welcome}
        </Button>
      )}
      {role === "hidden" ? null : (
        <Button
          size="small"
          look="danger"
          aria-label={c.hidePerson(name)}
          onClick={() => void hide(topic, person, role === "member").then(onDone)}
        >
          {c.hide}
        </Button>
      )}
    </span>
  );
}

type PostsOfProps = {
  topic: string;
  author: AuthorView;
  label: string;
  /** How many of the newest posts are on screen already. */
  skips: number;
};

/** A button that shows the posts of one person. */
function PostsOf({ topic, author, label, skips }: PostsOfProps) {
  const t = useText();
  const [pages, setPages] = useState(0);
  const { value, error } = useRead(pages === 0 ? null : readAll, [topic, author.pubkey, pages]);
  return (
    <>
      {value?.slice(skips).map((post) => (
        <Words key={post.event.id} post={post} />
      ))}
      {value?.length === 0 ? (
        <p className="help community-words">{t.community.listEmpty.all}</p>
      ) : null}
      {error === null ? null : <ErrorNotice error={error} title={t.readFailed} />}
      {pages === 0 || value?.length === pages * STEP ? (
        <button
          type="button"
          className="link community-words"
          onClick={() => {
            setPages(pages + 1);
          }}
        >
          {pages === 0 ? label : t.showMore}
        </button>
      ) : null}
    </>
  );
}

/** The text of a post. Its files are only named: nothing of a stranger is fetched. */
function Words({ post }: { post: PostView }) {
  const t = useText();
  return (
    <div className="community-words">
      {post.deleted_at === null ? (
        <PostText text={shownTextOf(post)} names={NO_NAMES} own={null} />
      ) : (
        <p className="post-deleted">{t.deleted}</p>
      )}
      <FilesLine post={post} />
    </div>
  );
}

function Time({ at }: { at: number }) {
  const { isToday, date, clock } = moment(at, Date.now(), useLanguage());
  return <time dateTime={new Date(at).toISOString()}>{isToday ? clock : `${date} ${clock}`}</time>;
}

function WelcomeByKey({ topic }: { topic: string }) {
  const c = useText().community;
  const [text, setText] = useState("");
  const [isWrong, setWrong] = useState(false);
  const submit = async () => {
    const npub = text.trim().toLowerCase();
    const pubkey = keyOfNpub(npub);
    if (pubkey === null) setWrong(true);
    else if (await welcome(topic, { pubkey, npub, name: null })) setText("");
  };
  return (
    <Form className="community-form" onSubmit={() => void submit()}>
      <Field
        label={c.byKey}
        placeholder="npub1…"
        value={text}
        isWrong={isWrong}
        help={isWrong ? c.noKey : null}
        onText={(typed) => {
          setText(typed);
          setWrong(false);
        }}
      />
      <Button type="submit">{c.welcome}</Button>
    </Form>
  );
}
