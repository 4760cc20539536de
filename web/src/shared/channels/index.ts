export { accountChannel } from "./account";
export { channelIds, channelOf } from "./appearance";
export { ConsentChoice } from "./ConsentChoice";
export {
  type ChannelComposerProps,
  type ChannelExtension,
  type ChannelMessageProps,
  type ChannelProps,
  extensionOf,
  installedExtensions,
  type ReplyDraft,
} from "./extension";
export { describeSource } from "./optOutSource";
export { hasChatMarkup, TranscriptMessage } from "./TranscriptMessage";
