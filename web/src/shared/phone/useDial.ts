import { ApiError, errorMessage, useAction } from "../api";
import { toast } from "../ui";
import { useSoftphone } from "./context";
import { dialable } from "./numbers";

/** Returns the action of a button that calls a number. It reports a refusal in a toast. */
export function useDial() {
  const softphone = useSoftphone();
  return useAction((number: string, queue?: string) =>
    softphone.dial({ to: dialable(number) ?? number, queue }).catch((error: unknown) => {
      toast((error instanceof ApiError && error.reasons[0]) || errorMessage(error), "danger");
    }),
  );
}
