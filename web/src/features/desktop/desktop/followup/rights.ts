import { useSession } from "../../../../shared/api";
import { isWritten } from "../model/conversationData";
import { allowedActions, type Work } from "../model/work";

/** Returns what the cluster lets this user do about a follow-up now. */
export function useFollowUpRights(work: Work) {
  const { user, clusterRoles } = useSession();
  const { conversation } = work.data;
  const supervises = clusterRoles.includes("supervisor") || clusterRoles.includes("admin");
  const hasHandled = conversation?.segments.some(
    ({ agent, role, connectedAt }) => agent === user.id && connectedAt && (role === "owner" || role === "conference"),
  );
  const hasMessages = isWritten(conversation?.mediaType ?? "");
  const isReopenable = hasMessages && conversation?.state === "ended" && conversation.identification !== "forgotten";
  return {
    maySnooze: hasMessages && allowedActions(work).includes("transfer"),
    mayWake: conversation?.state === "snoozed" && (supervises || conversation.followUp?.agent === user.id),
    mayReopen: isReopenable && (supervises || !!hasHandled),
  };
}
