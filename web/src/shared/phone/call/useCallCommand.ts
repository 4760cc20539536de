import { hasStatus } from "../../api";
import type { CallCommand } from "../../api/generated";
import { toastError } from "../../ui";
import { useSoftphone } from "../context";

/** Returns a function that sends a command and reports its refusal. A call that has just ended needs no message. */
export function useCallCommand(call: string): (action: CallCommand["action"]) => Promise<unknown> {
  const softphone = useSoftphone();
  return (action) =>
    softphone.command(call, { action }).catch((error: unknown) => hasStatus(error, 404) || toastError(error));
}
