import type { Problem } from "./generated";
import { t } from "./texts";

/** A failed request. `message` is a sentence that can be shown to the user. */
export class ApiError extends Error {
  /** The last part of the problem's type, such as `wrong-credentials`. */
  readonly type: string;
  /** Messages by JSON pointer, such as `/topics/0/label`. */
  readonly fieldErrors: Readonly<Record<string, string>>;

  /** @param status The HTTP status, or 0 if no response arrived. */
  constructor(
    readonly status: number,
    problem: Partial<Problem> = {},
  ) {
    super(sentence(problem.detail || problem.title || fallbackMessage(status)));
    this.type = problem.type?.split(/[/:#]/).pop() ?? "";
    this.fieldErrors = Object.fromEntries(
      (problem.errors ?? []).map(({ pointer, detail }) => [pointer.replace(/^#/, ""), sentence(detail)]),
    );
  }
}

function fallbackMessage(status: number): string {
  return status === 0 ? t("unreachable") : t("unexpectedStatus", { status });
}

function sentence(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1) + (/[.!?]$/.test(text) ? "" : ".");
}

/** Returns whether `error` is a response with one of the given statuses. */
export function hasStatus(error: unknown, ...statuses: number[]): error is ApiError {
  return error instanceof ApiError && statuses.includes(error.status);
}

/** Returns a sentence for the user about anything that was thrown. */
export function errorMessage(error: unknown): string {
  return error instanceof ApiError ? error.message : t("unexpected");
}
