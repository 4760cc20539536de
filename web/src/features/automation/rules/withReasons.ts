import { ApiError, hasStatus } from "../../../shared/api";
import { t } from "./texts";

const maxReasons = 10;

/** Rethrows a refusal with its field errors as the message, for actions that have no form to show them in. */
export function withReasons(error: unknown): never {
  if (!hasStatus(error, 422) || error.reasons.length === 0) throw error;
  const remaining = error.reasons.length - maxReasons;
  const reasons = [...error.reasons.slice(0, maxReasons), ...(remaining > 0 ? [t("moreReasons", { remaining })] : [])];
  throw new ApiError(422, { detail: reasons.join(" ") });
}
