import { useEffect } from "react";
import { api, type Loaded, useLoad } from "../../../shared/api";
import type { ConversationChannel } from "../../../shared/api/generated";
import type { ChannelComposerProps, ChannelProps } from "../../../shared/channels";
import { Store, useStore } from "../../../shared/state";

const requests = new WeakMap<ConversationChannel, Map<string, Promise<unknown>>>();

/** Counts the changes of the user's signature in this tab. */
export const signatureVersion = new Store(0);

/** Loads once for all components that show a channel, and again whenever the channel is loaded again. */
function useShared<T>(channel: ConversationChannel, key: string, load: () => Promise<T>): Loaded<T> {
  const result = useLoad(() => {
    const shared = requests.get(channel) ?? new Map<string, Promise<unknown>>();
    const request = shared.get(key) ?? load();
    requests.set(channel, shared.set(key, request));
    request.catch(() => shared.delete(key));
    return request as Promise<T>;
  }, [key]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new channel object announces a change
  useEffect(result.reload, [channel]);
  return result;
}

/** The headings and reviews of a conversation's sent mail. */
export function useSentMail({ conversation: id, channel }: ChannelProps) {
  return useShared(channel, `sent ${id}`, () =>
    api.get("/conversations/{id}/mail", { path: { id }, query: { after: channel.after } }),
  );
}

/** The number of the customer's newest mail. A third party's is answered only by choice. */
export function defaultTarget({ received, address }: ConversationChannel): number | undefined {
  return received.filter(({ details }) => (details.from ?? "") === address).at(-1)?.number;
}

/** The recipients, subject and signature of the draft, unless the agent changes them. */
export function useMailDefaults({ conversation: id, channel, draft }: ChannelComposerProps) {
  const inReplyTo = draft.options?.inReplyTo ?? defaultTarget(channel);
  return useShared(channel, `defaults ${id} ${inReplyTo} ${useStore(signatureVersion)}`, () =>
    api.get("/conversations/{id}/mail-defaults", { path: { id }, query: { inReplyTo } }),
  );
}
