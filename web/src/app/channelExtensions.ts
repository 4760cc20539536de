import { socialExtension } from "../features/channels/listening";
import { mailExtension } from "../features/channels/mail";
import type { ChannelExtension } from "../shared/channels";

/** The parts that features add to the desktop and to transcripts. */
export const channelExtensions: readonly ChannelExtension[] = [mailExtension, socialExtension];
