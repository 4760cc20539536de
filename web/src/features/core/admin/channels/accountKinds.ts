import { channelIds } from "../../../../shared/channels";
import type { Kind } from "../kinds/kind";

export type AccountKind = Kind & { channel: string };

/** Returns the kinds of channel account, in the order of their channels. */
export function accountKinds(kinds: readonly Kind[]): AccountKind[] {
  const position = ({ channel }: AccountKind) => (channelIds as string[]).indexOf(channel);
  return kinds.filter((kind): kind is AccountKind => !!kind.channel).sort((a, b) => position(a) - position(b));
}
