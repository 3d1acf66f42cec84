// A family with its topics and talks, in place of the other invented topics.
import type { AuthorView, PostView, ReactionView, Role, TopicView } from "../bindings";
import { written } from "./entries";
import { topicId } from "./ids";
import { OWN_DEVICE } from "./people";
import { made, nextId } from "./posts";
import { setAway, setOnline, setTyping } from "./presence";
import type { Roster } from "./private";
import { topicOf, type World } from "./world";

/** The keys of the family's topic, and of the talk with Ken. */
export const FAMILY = "kitamura family";
export const KEN_TALK = "@ken";

/** The moment at which the scene plays: a Saturday afternoon in Japan. */
export const FAMILY_NOW = Date.parse("2026-12-26T16:42:09+09:00");

const FOUNDED = "2026-03-03T01:00:00.000Z";

const at = (clock: string, day = 26) => Date.parse(`2026-12-${String(day)}T${clock}:00+09:00`);
const iso = (time: number) => new Date(time).toISOString();

/** The people of the scene, with their names in one language. */
export function familyOf(world: World) {
  const person = (digit: string, cloth: string, npub: string, en: string, ja: string) => ({
    name: world.scene.language === "ja" ? ja : en,
    npub,
    pubkey: digit.repeat(56) + cloth,
  });
  return {
    ken: person("b", "01d45f06", "npub1dk4w2x8k5t97r75", "Ken Kitamura", "北村 健"),
    minato: person("2", "00db6a02", "npub1h2d84ks2c5v9y3gs9ln", "Minato", "みなと"),
    grandpa: person("e", "03975b04", "npub1g7c3n5x9q2t8w4jj6", "Grandpa", "おじいちゃん"),
    yui: person("f", "01ae5507", "npub1y5r8m2c4k7v9d3u2a", "Yui", "ゆい"),
    mika: person("a", "03b75a00", "npub1s8h5k2v7x9w3f0m4k", "Mika", "美香"),
    otherMika: person("d", "02ba7e09", "npub1w3k9x5m2v78r2c", "Mika", "美香"),
  };
}

/** The first of the people owns it, and the second is an admin. */
function rosterOf(world: World, people: readonly AuthorView[]): Roster {
  const roles: Role[] = ["owner", "admin"];
  const members = people.map((author, index) => ({
    author,
    role: roles[index] ?? "member",
    since: FOUNDED,
    devices: [
      {
        peer_id: author === world.own ? OWN_DEVICE : (author.pubkey[0] ?? "").repeat(64),
        since: FOUNDED,
        last_seen: null,
        secret_since: FOUNDED,
      },
    ],
  }));
  return { members, invites: [], log: [] };
}

/** Replaces the topics of the world by those of the family. */
export function addFamily(world: World): void {
  const say = (en: string, ja: string) => (world.scene.language === "ja" ? ja : en);
  world.own = { ...world.own, name: say("Aya", "彩") };
  const aya = world.own;
  const { ken, minato, grandpa, yui, mika, otherMika } = familyOf(world);
  for (const all of [world.topics, world.posts, world.rosters, world.writes]) all.clear();

  const add = (key: string, change: Partial<TopicView>, posts: PostView[]) => {
    const last_post_at = posts.at(-1)?.received_at ?? null;
    const neighbours = world.isOffline ? 0 : 3;
    world.topics.set(
      key,
      topicOf(key, { neighbours, posts: posts.length, last_post_at, ...change }),
    );
    world.posts.set(key, posts);
  };
  const isPrivate = { visibility: "private", standing: "in" } as const;
  const talk = (key: string, other: AuthorView, posts: PostView[], unread = 0) => {
    const view = { with: other, has_come: true, is_over: false, words: null };
    add(key, { ...isPrivate, talk: view, unread }, posts);
    world.rosters.set(key, rosterOf(world, [aya, other]));
  };
  const own = (time: number, text: string, held: number, extra = {}) =>
    made(aya, time, text, { sent: held, held, ...extra });
  const replyTo = ({ event }: PostView) => ({ reply: { root: event.id, parent: event.id } });
  const reaction = (content: string, ...by: AuthorView[]): ReactionView => ({
    content,
    count: by.length,
    own: by.includes(aya) ? nextId() : null,
    by,
  });

  const question = own(
    at("11:02"),
    say("Who comes when for New Year?", "お正月、みんないつ来る？"),
    4,
  );
  const in_step = [{ peer: "b".repeat(64), since: iso(at("16:00")), last: iso(FAMILY_NOW) }];
  add(FAMILY, { ...isPrivate, title: "Kitamura Family", unread: 2, in_step }, [
    question,
    made(
      ken,
      at("16:20"),
      say("First kite of the winter. Minato flew it!", "この冬初めての凧。みなとが揚げたよ！"),
      {
        reactions: [
          reaction("❤️", aya, grandpa, yui),
          reaction("🪁", minato),
          reaction("👏", grandpa, yui),
        ],
      },
    ),
    own(at("16:23"), say("Well done, Minato!", "みなと、すごい！"), 3),
    own(
      at("16:24"),
      say("Come home before dark. Dinner is at six.", "暗くなる前に帰ってね。夕飯は6時。"),
      3,
    ),
    made(
      grandpa,
      at("16:40"),
      say(
        "I arrive on Sunday, not Saturday. Train at 14:10.",
        "土曜ではなく日曜に着きます。14:10の電車です。",
      ),
      replyTo(question),
    ),
    made(
      grandpa,
      at("16:41"),
      say("And keep the cat off my cushion.", "わしの座布団に猫を乗せないように。"),
      { reactions: [reaction("😂", ken, minato)] },
    ),
  ]);
  world.rosters.set(FAMILY, rosterOf(world, [aya, ken, minato, grandpa, yui]));
  world.writes.set(
    FAMILY,
    ["milk", "mochi", "tangerines"].map((one) => written(`shopping/${one}`, ken, at("09:00"), "1")),
  );

  add("book circle", { ...isPrivate, title: say("Book Circle", "読書会"), unread: 3 }, [
    made(mika, at("13:50"), say("I finished it last night.", "昨日の夜、読み終わりました。")),
    made(ken, at("13:58"), say("No spoilers, please.", "結末は言わないでね。")),
    made(yui, at("14:05"), say("Chapter 9 for January?", "1月は第9章から？")),
  ]);
  world.rosters.set("book circle", rosterOf(world, [mika, aya, yui, ken]));

  const bicycle = made(
    ken,
    at("15:30"),
    say(
      "At the shop by the station: the red one, with the basket",
      "駅前の店で見つけたよ。かご付きの赤いやつ",
    ),
    { reactions: [reaction("😍", aya)] },
  );
  talk(KEN_TALK, ken, [
    own(
      at("15:20"),
      say("Found a present for Minato?", "みなとの誕生日プレゼント、いいのあった？"),
      1,
    ),
    bicycle,
    made(ken, at("15:32"), say("They keep it until the 28th", "28日までなら取り置きできるって")),
    own(
      at("15:45"),
      say("That one! He will love it", "これにしよう！絶対よろこぶよ"),
      1,
      replyTo(bicycle),
    ),
    own(at("16:32"), say("And milk on your way home, please", "あと、帰りに牛乳もお願い"), 0),
  ]);
  talk("@mika", mika, [own(at("15:10"), say("Tea on Monday?", "月曜、お茶しない？"), 1)]);
  const notice = say("The notice for our street", "町内会の回覧です");
  talk("@mika-2", otherMika, [made(otherMika, at("10:15", 24), notice)], 1);
  const wish = say("Can I stay until eight?", "8時までいてもいい？");
  talk("@minato", minato, [made(minato, at("17:30", 23), wish)]);

  add("announcements", {}, []);
  add("film photography", { title: say("Film Photography", "フィルム写真"), unread: 12 }, []);
  add("kamakura", { title: say("Kamakura", "鎌倉") }, []);

  world.nicknames.set(ken.pubkey, say("Ken", "健"));
  if (world.scene.language === "ja") world.nicknames.set(topicId(FAMILY), "わが家");
  for (const one of [minato, grandpa, mika]) setOnline(world, one);
  setAway(world, ken, iso(at("16:27")));
  setAway(world, yui, iso(at("14:10")));
  setAway(world, otherMika, null);
  setTyping(world, FAMILY, [minato]);
}
