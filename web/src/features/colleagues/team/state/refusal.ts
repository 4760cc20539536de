import { type ApiError, hasStatus } from "../../../../shared/api";

/** Returns whether repeating the request would fail in the same way. */
export function isRefusal(error: unknown): error is ApiError {
  return hasStatus(error, 400, 403, 404, 409, 410, 413, 422);
}

export function pauseBeforeRetry(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, 2000));
}
