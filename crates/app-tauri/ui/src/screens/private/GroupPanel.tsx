// The members of a private topic: role, devices, who is away; the open invites and the log.
import { useState } from "react";
import {
  Copy,
  KeyRound,
  Laptop,
  LogOut,
  MessageCircle,
  ScrollText,
  Shield,
  UserMinus,
  UserPlus,
  UserRound,
  X,
} from "lucide-react";
import { Avatar } from "../../components/Avatar";
import { Button, IconButton } from "../../components/Button";
import { copyText } from "../../components/clipboard";
import { ContextMenu, pointOf, type Point } from "../../components/ContextMenu";
import type { MenuItem } from "../../components/Menu";
import { Name } from "../../components/Name";
import { Path } from "../../components/signs/Path";
import { isMember } from "../../domain/groups";
import { isolated, nameOf } from "../../domain/names";
import type { Device, Person } from "../../domain/presence";
import { duration, moment } from "../../domain/time";
import { useLanguage, useText, type Text } from "../../i18n";
import type { AuthorView, Role, TopicView } from "../../ipc/bindings";
import { showPerson } from "../../stores/actions";
import { talkTo } from "../../stores/requests";
import { useRosterOf } from "../../stores/roster";
import { useView } from "../../stores/view";
import { deviceName, usePersons } from "./usePersons";

const ICON = { size: 16, strokeWidth: 1.75, "aria-hidden": true } as const;

/** From so many members on, the devices of a person are a number. */
const FOLDED_FROM = 13;

type GroupPanelProps = { topic: TopicView; own: AuthorView; onClose: () => void };

export function GroupPanel({ topic, own, onClose }: GroupPanelProps) {
  const t = useText();
  const roster = useRosterOf(topic.id);
  const persons = usePersons(topic);
  const ownRole = persons.find((person) => person.author.pubkey === own.pubkey)?.role ?? "member";
  const devices = persons.reduce((sum, person) => sum + person.devices.length, 0);
  const groups = [
    { title: t.hereNow, persons: persons.filter((person) => person.isHere) },
    { title: t.private.away, persons: persons.filter((person) => !person.isHere) },
  ].filter((group) => group.persons.length > 0);
  return (
    <>
      <header className="head">
        <h2 className="heading">{t.members}</h2>
        <span className="head-note grow">
          {roster === undefined ? "" : t.private.count(persons.length, devices)}
        </span>
        <IconButton label={t.close} onClick={onClose}>
          <X size={18} strokeWidth={1.75} />
        </IconButton>
      </header>
      <div className="panel-scroll">
        {groups.map((group) => (
          <section key={group.title} className="members-group">
            <h3 className="section-title">{group.title}</h3>
            <ul className="people">
              {group.persons.map((person) => (
                <Member
                  key={person.author.pubkey}
                  topic={topic.id}
                  person={person}
                  isOwn={person.author.pubkey === own.pubkey}
                  ownRole={ownRole}
                  isFolded={persons.length >= FOLDED_FROM}
                />
              ))}
            </ul>
          </section>
        ))}
        <Departed topic={topic.id} />
      </div>
      <PanelFoot topic={topic.id} mayInvite={isMember(topic)} />
    </>
  );
}

/** Those who left, and whose member key is still in. */
function Departed({ topic }: { topic: string }) {
  const t = useText();
  const roster = useRosterOf(topic);
  if (roster === undefined || roster.left.length === 0) return null;
  return (
    <section className="members-group">
      <h3 className="section-title">{t.private.departed}</h3>
      <ul className="people">
        {roster.left.map((author) => (
          <li key={author.pubkey} className="departed member-away">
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
      <p className="member-note">{t.private.departedMeans}</p>
    </section>
  );
}

function PanelFoot({ topic, mayInvite }: { topic: string; mayInvite: boolean }) {
  const t = useText();
  const language = useLanguage();
  const { invites = [], closedInvites = [] } = useRosterOf(topic) ?? {};
  const { setOverlay } = useView.getState();
  const ends = invites.flatMap((invite) => invite.expires_at ?? []).map((end) => Date.parse(end));
  const until = ends.length === 0 ? null : moment(Math.max(...ends), Date.now(), language);
  return (
    <footer className="panel-foot group-foot">
      {invites.length + closedInvites.length === 0 ? null : (
        <p className="group-line">
          <KeyRound {...ICON} />
          <span className="grow">
            {invites.length === 0
              ? t.private.open.closed
              : t.private.openInvites(invites.length, until)}
          </span>
          <button
            type="button"
            className="link"
            aria-label={`${t.private.invites}: ${t.private.show}`}
            onClick={() => {
              setOverlay({ kind: "invites", topic });
            }}
          >
            {t.private.show}
          </button>
        </p>
      )}
      <p className="group-line">
        <ScrollText {...ICON} />
        <span className="grow">{t.private.changes}</span>
        <button
          type="button"
          className="link"
          aria-label={`${t.private.changes}: ${t.private.show}`}
          onClick={() => {
            setOverlay({ kind: "changes", topic });
          }}
        >
          {t.private.show}
        </button>
      </p>
      {mayInvite ? (
        <Button
          icon={<UserPlus size={14} strokeWidth={2} aria-hidden="true" />}
          onClick={() => {
            setOverlay({ kind: "invite", topic });
          }}
        >
          {t.private.inviteSomebody}
        </Button>
      ) : null}
    </footer>
  );
}

type MemberProps = {
  topic: string;
  person: Person;
  isOwn: boolean;
  ownRole: Role;
  isFolded: boolean;
};

function Member({ topic, person, isOwn, ownRole, isFolded }: MemberProps) {
  const t = useText();
  const [menuAt, setMenuAt] = useState<Point | null>(null);
  const { author, role, devices } = person;
  return (
    <li>
      <button
        type="button"
        className={person.isHere ? "member" : "member member-away"}
        data-person
        aria-haspopup="menu"
        onClick={(event) => {
          setMenuAt(pointOf(event));
        }}
        onContextMenu={(event) => {
          event.preventDefault();
          setMenuAt(pointOf(event));
        }}
      >
        <Avatar pubkey={author.pubkey} size={32} />
        <span className="member-body">
          <span className="member-head">
            <Name author={author} />
            <span className={role === "owner" ? "member-role member-owner" : "member-role"}>
              {t.private.roles[role]}
            </span>
          </span>
          {isFolded && devices.length > 1 ? (
            <span className="member-device">{t.private.foldedDevices(devices.length)}</span>
          ) : (
            devices.map((device) => <DeviceLine key={device.id} person={person} device={device} />)
          )}
        </span>
      </button>
      {menuAt === null ? null : (
        <ContextMenu
          at={menuAt}
          label={t.private.actionsFor(isolated(nameOf(author)))}
          items={itemsOf(topic, person, isOwn, ownRole, t)}
          onClose={() => {
            setMenuAt(null);
          }}
        />
      )}
    </li>
  );
}

function DeviceLine({ person, device }: { person: Person; device: Device }) {
  const t = useText();
  const language = useLanguage();
  const name = device.isOwn ? t.private.thisDevice : deviceName(person, device, t);
  const { peer, lastSeen } = device;
  const seen = lastSeen === null ? null : moment(lastSeen, Date.now(), language);
  const isLeftOut = !device.isHere && lastSeen !== null && device.keySince === null;
  return (
    <>
      <span className="member-device">
        <Laptop size={14} strokeWidth={2} aria-hidden="true" />
        <span className="ellipsis grow">
          {device.isHere ? name : t.private.lastHere(name, seen)}
        </span>
        {peer === null ? null : (
          <>
            <Path kind={peer.path} />
            <span className="hidden-text">{t.paths[peer.path]}</span>
            <span className="person-rtt">{peer.rtt_ms === null ? "–" : duration(peer.rtt_ms)}</span>
          </>
        )}
      </span>
      {isLeftOut ? <span className="member-note">{t.private.getsKey}</span> : null}
    </>
  );
}

function itemsOf(
  topic: string,
  person: Person,
  isOwn: boolean,
  ownRole: Role,
  t: Text,
): MenuItem[] {
  const { setOverlay } = useView.getState();
  const { author, role } = person;
  const name = isolated(nameOf(author));
  const copy: MenuItem = {
    key: "copy",
    label: t.copyKey,
    icon: <Copy {...ICON} />,
    run: () => void copyText(author.npub),
  };
  if (isOwn) {
    const leave = () => {
      setOverlay({ kind: "leave", topic });
    };
    const icon = <LogOut {...ICON} />;
    return [copy, { key: "leave", label: t.leaveTopic, icon, isDanger: true, run: leave }];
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
  if (ownRole === "member") return [about, talk, copy];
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
  if (role !== "member") return [about, talk, copy, remove];
  const admin: MenuItem = {
    key: "admin",
    label: t.private.makeAdmin(name),
    icon: <Shield {...ICON} />,
    run: open("admin"),
  };
  return [about, talk, copy, admin, remove];
}
