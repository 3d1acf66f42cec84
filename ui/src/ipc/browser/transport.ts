// The transport of a browser. The node answers most commands, and the page the rest in a browser's way.
import { webAddress } from "../../domain/link";
import { numberOf } from "../../domain/phone";
import { BROWSER_METHODS } from "../bindings";
import type { Args, BrowserSide, CommandName, IdRef, Result, Transport } from "../transport";
import { pictureAddress, ticketAddress } from "./addresses";
import { notInBrowser } from "./errors";
import type { EventStream } from "./events";
import * as files from "./files";
import { request } from "./http";
import { changeSettings, readSettings } from "./settings";
import { dropUpload } from "./upload";

/** The window's commands that the node also answers for a browser. */
const NODE_COMMANDS: readonly CommandName[] = [
  "check_cause",
  "detach",
  "find_secret",
  "finish_first_start",
  "get_peer_count",
  "init_dht_discovery",
  "init_p2p",
  "post_files",
  "rotate_topic_secret",
  "set_photo",
];

type PageCommands = { [K in CommandName]?: (args: Args<K>) => Result<K> | Promise<Result<K>> };

const PAGE_COMMANDS: PageCommands = {
  settings: readSettings,
  change_settings: ({ change }) => changeSettings(change),
  choose_photo: files.choosePhoto,
  take_dropped: files.droppedSecret,
  take_link: () => null,
  // The page sends what is pending itself when it is hidden.
  delete_at_close: () => null,
  save_invite: ({ ticket }) => files.saveInvite(ticket),
  save_file: async ({ topic, file, name }) => {
    await files.download(topic as IdRef, [file], name);
    // Only the browser knows whether it was saved, and says so.
    return false;
  },
  save_files: async ({ topic, files: ids }) => {
    await files.download(topic as IdRef, ids, null);
    return false;
  },
  open_link: ({ address }) => {
    const web = webAddress(address);
    if (web !== null) window.open(web.href, "_blank", "noopener,noreferrer");
    // The page stays; a new tab would stay behind, empty.
    else if (numberOf(address) !== null) location.assign(address);
    else throw new Error("only a web address or a phone number is opened");
    return null;
  },
};

const isForNode = (name: CommandName) =>
  BROWSER_METHODS.includes(name) || NODE_COMMANDS.includes(name);

export const BROWSER_SIDE: BrowserSide = {
  can: (name) => name in PAGE_COMMANDS || isForNode(name),
  chooseFiles: files.chooseFiles,
  playUrl: async (topic, file) => ticketAddress(await request("play", { topic, file })),
  droppedFiles: files.droppedFiles,
  upload: files.uploadForPost,
  dropUpload,
};

export const httpTransport = ({ subscribe }: EventStream): Transport => ({
  call: async (name, args, id) => {
    const inPage = PAGE_COMMANDS[name];
    if (inPage !== undefined) return inPage(args);
    if (!isForNode(name)) throw notInBrowser();
    return request(name, args as never, id);
  },
  subscribe,
  pictureUrl: pictureAddress,
  browser: BROWSER_SIDE,
});
