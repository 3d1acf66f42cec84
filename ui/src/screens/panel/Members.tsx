// The members of a private topic: who is online, their roles, and what can be done with them.
import { useState } from "react";
import { LogOut, MessageCircle, Pencil, Shield, UserMinus, UserRound } from "lucide-react";
import { Avatar } from "../../components/Avatar";
import { Button } from "../../components/Button";
import { ContextMenu, pointOf, type Point } from "../../components/ContextMenu";
import { Face } from "../../components/Face";
import type { MenuItem } from "../../components/Menu";
import { Name, NameKey } from "../../components/Name";
import { isMember } from "../../domain/groups";
import { isolated, nameOf } from "../../domain/names";
import { useText, type Text } from "../../i18n";
import * as ipc from "../../ipc";
import type { AuthorView, MemberView, Role, TopicView } from "../../ipc/bindings";
import { showPerson } from "../../stores/posts/actions";
import { useHasNamesake } from "../../stores/people/contacts";
import { useIsPhone } from "../../stores/app/device";
import { talkTo } from "../../stores/private/requests";
import { useRosterOf } from "../../stores/private/roster";
import { useView } from "../../stores/app/view";
import { Whereabouts } from "../shell/Whereabouts";

const ICON = { size: 16, strokeWidth: 1.75, "aria-hidden": true } as const;

const byName = new Intl.Collator("ja");

export function Members({ topic, own }: { topic: TopicView; own: AuthorView }) {
  const t = useText();
  const members = useRosterOf(topic.id)?.members ?? [];
  const isOwn = ({ author }: MemberView) => author.pubkey === own.pubkey;
  const ownRole = members.find(isOwn)?.role ?? "member";
  // Not by who is online: nobody moves while the pointer is on the way to them.
  const sorted = members.toSorted(
    (a, b) =>
      Number(isOwn(b)) - Number(isOwn(a)) || byName.compare(nameOf(a.author), nameOf(b.author)),
  );
  return (
    <>
      <section className="members-group">
        <h3 className="section-title">{t.members}</h3>
        <ul>
          {sorted.map((member) => (
            <Member
              key={member.author.pubkey}
              topic={topic}
              member={member}
              isOwn={isOwn(member)}
              ownRole={ownRole}
            />
          ))}
        </ul>
      </section>
      <Departed topic={topic.id} kind="lockedOut" />
      <Departed topic={topic.id} kind="departed" />
    </>
  );
}

/** Those who left or are locked out, and whose member key is still in. */
function Departed({ topic, kind }: { topic: string; kind: "departed" | "lockedOut" }) {
  const t = useText();
  const roster = useRosterOf(topic);
  if (roster === undefined) return null;
  const { left, lockedOut } = roster;
  const people =
    kind === "lockedOut"
      ? lockedOut
      : left.filter((one) => !lockedOut.some(({ pubkey }) => pubkey === one.pubkey));
  if (people.length === 0) return null;
  return (
    <section className="members-group">
      <h3 className="section-title">{t.private[kind]}</h3>
      <ul>
        {people.map((author) => (
          <li key={author.pubkey} className="member">
            <Avatar pubkey={author.pubkey} size={32} />
            <span className="member-head grow">
              <Name author={author} />
            </span>
            {roster.access === "admin" ? (
              <Button
                size="small"
                aria-label={t.private.remove(isolated(nameOf(author)))}
                onClick={() => {
                  useView.getState().setOverlay({ kind: "remove-left", topic, author });
                }}
              >
                {t.devices.remove}
              </Button>
            ) : null}
          </li>
        ))}
      </ul>
      <p className="member-remark">{t.private[`${kind}Means`]}</p>
    </section>
  );
}

type MemberProps = { topic: TopicView; member: MemberView; isOwn: boolean; ownRole: Role };

function Member({ topic, member, isOwn, ownRole }: MemberProps) {
  const t = useText();
  const [menuAt, setMenuAt] = useState<Point | null>(null);
  const { author, role } = member;
  const hasNamesake = useHasNamesake(author.pubkey);
  const isPhone = useIsPhone();
  const openMenu = (event: React.MouseEvent) => {
    event.preventDefault();
    setMenuAt(pointOf(event));
  };
  return (
    <li>
      <button
        type="button"
        className="member"
        data-person
        aria-haspopup="menu"
        onClick={openMenu}
        onContextMenu={openMenu}
      >
        {/* The words beside it say what the dot shows. */}
        <span aria-hidden="true">
          <Face pubkey={author.pubkey} size={isPhone ? 40 : 32} />
        </span>
        <span className="grow">
          <span className="member-head">
            <Name author={author} />
            {hasNamesake ? <NameKey author={author} /> : null}
          </span>{" "}
          <span className="member-remark">
            {isOwn ? t.frame.yourself : null}
            {/* A device that is out hears nothing of the members. */}
            {!isOwn && isMember(topic) ? <Whereabouts pubkey={author.pubkey} /> : null}
          </span>
        </span>{" "}
        {role === "member" ? null : <span className="member-remark">{t.private.roles[role]}</span>}
      </button>
      {menuAt === null ? null : (
        <ContextMenu
          at={menuAt}
          label={t.private.actionsFor(isolated(nameOf(author)))}
          items={itemsOf(topic, member, isOwn, ownRole, t)}
          onClose={() => {
            setMenuAt(null);
          }}
        />
      )}
    </li>
  );
}

function itemsOf(
  view: TopicView,
  member: MemberView,
  isOwn: boolean,
  ownRole: Role,
  t: Text,
): MenuItem[] {
  const { setOverlay } = useView.getState();
  const topic = view.id;
  const { author, role } = member;
  const name = isolated(nameOf(author));
  if (isOwn) {
    const leave = () => {
      setOverlay({ kind: "leave", topic });
    };
    const icon = <LogOut {...ICON} />;
    return [{ key: "leave", label: t.leaveTopic, icon, isDanger: true, run: leave }];
  }
  const about: MenuItem = {
    key: "person",
    label: t.person.open(name),
    icon: <UserRound {...ICON} />,
    run: () => {
      showPerson(author);
    },
  };
  const talk: MenuItem = {
    key: "talk",
    label: t.inbox.talkTo(name),
    icon: <MessageCircle {...ICON} />,
    run: () => void talkTo(author),
  };
  const rename: MenuItem = {
    key: "rename",
    label: t.frame.rename.do,
    icon: <Pencil {...ICON} />,
    run: () => {
      setOverlay({ kind: "rename-person", author });
    },
  };
  // A topic that the user is out of carries no request. The person's card knows whether another one does.
  const common = isMember(view) ? [about, talk, rename] : [about, rename];
  if (ownRole === "member") return common;
  const open = (kind: "admin" | "remove") => () => {
    setOverlay({ kind, topic, pubkey: author.pubkey });
  };
  const remove: MenuItem = {
    key: "remove",
    label: t.private.remove(name),
    icon: <UserMinus {...ICON} />,
    isDanger: true,
    run: open("remove"),
  };
  if (role !== "member" || !ipc.can("topic.admin")) return [...common, remove];
  const admin: MenuItem = {
    key: "admin",
    label: t.private.makeAdmin(name),
    icon: <Shield {...ICON} />,
    run: open("admin"),
  };
  return [...common, admin, remove];
}
