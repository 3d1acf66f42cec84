// In the panel of a public topic: its link, and its community or the offer to found one.
import { useState } from "react";
import {
  EyeOff,
  Link as LinkIcon,
  ListEnd,
  QrCode,
  ShieldPlus,
  UserRoundCog,
  UserRoundPlus,
  UsersRound,
} from "lucide-react";
import { Button, LinkButton } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { ContextMenu, pointOf, type Point } from "../../components/ContextMenu";
import { PostText } from "../../components/post/PostText";
import { useRead } from "../../components/useRead";
import { linkTo } from "../../domain/link";
import { isolated, nameOf } from "../../domain/names";
import { grouped } from "../../domain/time";
import { useText } from "../../i18n";
import * as ipc from "../../ipc";
import type { AuthorView, CommunityView, TopicView } from "../../ipc/bindings";
import { showPerson } from "../../stores/posts/actions";
import { useCommunity } from "../../stores/topics/community";
import { showInContext } from "../../stores/posts/navigation";
import { useTimeline } from "../../stores/posts/timeline";
import { useView, type Overlay } from "../../stores/app/view";
import { Link } from "../panel/PanelLinks";
import { PinnedLine } from "../timeline/PinnedBar";
import { PersonLine } from "./PersonLine";

const ICON = { size: 14, strokeWidth: 2, "aria-hidden": true } as const;
const FEW_POSTS = 200;
const NO_NAMES: readonly string[] = [];

const opens = (overlay: Overlay) => () => {
  useView.getState().setOverlay(overlay);
};

/** How many people wrote this week, so that a misspelt name is recognised. */
export function Writers({ topic }: { topic: TopicView }) {
  const c = useText().community;
  // The count reads all posts, so a large topic repeats it once a minute at most.
  const minute = Math.floor(Date.parse(topic.last_post_at ?? "") / 60_000);
  const shown = useTimeline(({ timelines }) => timelines[topic.id]?.window.posts.length ?? 0);
  const changes = [Math.min(shown, FEW_POSTS), minute, topic.circle_id];
  const { value } = useRead(ipc.writers, [topic.id], { after: changes });
  return <p>{value === null ? null : c.writers(value)}</p>;
}

export function CommunitySection({ topic, own }: { topic: TopicView; own: AuthorView }) {
  const c = useText().community;
  const community = useCommunity(topic.id);
  return (
    <>
      <div className="panel-actions community-share">
        <Button icon={<LinkIcon {...ICON} />} onClick={() => void copyText(linkTo(topic))}>
          {c.link.copy}
        </Button>
        <Button
          icon={<QrCode {...ICON} />}
          onClick={opens({ kind: "topic-code", topic: topic.id })}
        >
          {c.link.code}
        </Button>
      </div>
      {topic.founder === undefined ? (
        <section className="members-group">
          <p className="help">{c.found.offer}</p>
          <LinkButton onClick={opens({ kind: "found", topic: topic.id })}>
            {c.found.open}
          </LinkButton>
        </section>
      ) : community === undefined ? null : (
        <Founded
          topic={topic.id}
          community={community}
          isFounder={community.founder.pubkey === own.pubkey}
        />
      )}
    </>
  );
}

type FoundedProps = { topic: string; community: CommunityView; isFounder: boolean };

function Founded({ topic, community, isFounder }: FoundedProps) {
  const c = useText().community;
  const { about, pinned, hosts, members, newcomers } = community;
  return (
    <>
      {about === "" && !isFounder ? null : (
        <section className="members-group community-about">
          {about === "" ? null : <PostText text={about} names={NO_NAMES} own={null} />}
          {isFounder ? (
            <LinkButton onClick={opens({ kind: "about", topic })}>
              {about === "" ? c.addAbout : c.editAbout}
            </LinkButton>
          ) : null}
        </section>
      )}
      {pinned.length === 0 ? null : (
        <section className="members-group community-rows">
          <h3 className="section-title">{c.pinned}</h3>
          {pinned.map((post) => (
            <button
              key={post.event.id}
              type="button"
              className="row"
              onClick={() => {
                showInContext(topic, post);
              }}
            >
              <PinnedLine post={post} />
            </button>
          ))}
        </section>
      )}
      <section className="members-group community-rows">
        <h3 className="section-title">{c.hosts}</h3>
        <ul>
          {hosts.map((host) => (
            <Host
              key={host.pubkey}
              topic={topic}
              host={host}
              isModerator={host.pubkey !== community.founder.pubkey}
              canDismiss={isFounder}
            />
          ))}
        </ul>
        {isFounder ? (
          <Link
            name="add-moderator"
            icon={ShieldPlus}
            label={c.moderator.add}
            onOpen={opens({ kind: "add-moderator", topic })}
          />
        ) : null}
        <Link
          name="circle-members"
          icon={UsersRound}
          label={c.lists.members}
          remark={grouped(members)}
          onOpen={opens({ kind: "community", topic, list: "members" })}
        />
        <Link
          name="newcomers"
          icon={UserRoundPlus}
          label={c.lists.newcomers}
          remark={newcomers === 0 ? null : grouped(newcomers)}
          onOpen={opens({ kind: "community", topic, list: "newcomers" })}
        />
        <Link
          name="hidden"
          icon={EyeOff}
          label={c.lists.hidden}
          onOpen={opens({ kind: "community", topic, list: "hidden" })}
        />
        <Link
          name="all-posts"
          icon={ListEnd}
          label={c.lists.all}
          onOpen={opens({ kind: "community", topic, list: "all" })}
        />
        <Link
          name="founder"
          icon={UserRoundCog}
          label={c.founder.change}
          onOpen={opens({ kind: "founder", topic })}
        />
      </section>
    </>
  );
}

type HostProps = { topic: string; host: AuthorView; isModerator: boolean; canDismiss: boolean };

function Host({ topic, host, isModerator, canDismiss }: HostProps) {
  const t = useText();
  const c = t.community;
  const [menuAt, setMenuAt] = useState<Point | null>(null);
  const name = isolated(nameOf(host));
  const show = () => {
    showPerson(host);
  };
  return (
    <li>
      <PersonLine
        topic={topic}
        author={host}
        remark={isModerator ? c.roles.moderator : c.roles.founder}
        onPress={(event) => {
          const { left, bottom } = event.currentTarget.getBoundingClientRect();
          if (isModerator && canDismiss) setMenuAt({ ...pointOf(event), x: left, y: bottom });
          else show();
        }}
      />
      {menuAt === null ? null : (
        <ContextMenu
          at={menuAt}
          label={name}
          items={[
            { key: "person", label: t.person.open(name), run: show },
            {
              key: "dismiss",
              label: c.moderator.end,
              isDanger: true,
              run: opens({ kind: "dismiss", topic, person: host }),
            },
          ]}
          onClose={() => {
            setMenuAt(null);
          }}
        />
      )}
    </li>
  );
}
