import { accountChannel, channelOf } from "../../../../shared/channels";
import { mediumOf } from "../../../../shared/ui";
import type { ConversationData } from "../model/conversationData";

/** Returns the name and icon of a conversation's channel, or else of its media type. */
export function appearanceOf(
  { conversation }: ConversationData,
  mediaType: string | undefined = conversation?.mediaType,
) {
  const channel = accountChannel(conversation);
  return channel ? channelOf(channel) : mediumOf(mediaType);
}
