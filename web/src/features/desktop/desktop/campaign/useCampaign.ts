import { useEffect } from "react";
import { api, hasStatus, type Loaded, useLoad } from "../../../../shared/api";
import type { ConversationCampaign } from "../../../../shared/api/generated";
import { useCall } from "../../../../shared/phone";
import { isOfCampaign } from "../model/identity";
import type { Work } from "../model/work";

/** The server sends no event when a preview ends, or when a new conversation is linked to its attempt. */
const pollMs = 2000;

/** The data is null if no campaign and no notification has started the conversation. */
export type LoadedCampaign = Loaded<ConversationCampaign | null>;

export function useCampaign({ id, data, state, segment }: Work): LoadedCampaign {
  const call = useCall(id);
  const hasAttempt = isOfCampaign(data);
  const read = (signal: AbortSignal) =>
    api.get("/conversations/{id}/campaign", { path: { id }, signal }).catch((error: unknown) => {
      if (hasStatus(error, 404)) return null;
      throw error;
    });
  const result = useLoad(async (signal) => (hasAttempt ? read(signal) : null), [id, hasAttempt]);
  const { reload, loading } = result;
  const isChanging = hasAttempt && !!segment && (result.data === null || !!result.data?.isPreview);
  useEffect(() => {
    if (!isChanging || loading) return;
    const timer = setTimeout(reload, pollMs);
    return () => clearTimeout(timer);
  }, [isChanging, loading, reload]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the attempt changes with the call and the conversation
  useEffect(reload, [call?.state, state]);
  return result;
}
