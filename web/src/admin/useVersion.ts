import { useRef } from "react";
import { hasStatus, type RequestOptions, type Versioned } from "../api";
import { rejectFields } from "../ui";
import { t } from "./texts";

/**
 * Remembers which version of a document an editor started from, so that saving never replaces another person's
 * change unnoticed. Returns a function that runs a PUT under the right precondition.
 */
export function useVersion(loaded: Versioned<unknown> | undefined) {
  const version = useRef(loaded);
  return async (put: (precondition: RequestOptions) => Promise<Versioned<unknown>>, overwrite: boolean) => {
    const precondition = version.current ? { ifMatch: version.current.etag } : { createOnly: true };
    try {
      version.current = await put(overwrite ? {} : precondition);
    } catch (error) {
      if (!version.current && hasStatus(error, 412)) rejectFields({ "/id": t("idTaken") });
      throw error;
    }
  };
}
