import responsesIcon from "icons/chat-quote.svg";
import defaultIcon from "icons/gear.svg";
import rolesIcon from "icons/shield-check.svg";
import deploymentsIcon from "icons/window.svg";
import type { ResponseOf } from "../../api";
import type { Schema } from "./schema";

export type Kind = Omit<ResponseOf<"get", "/configuration-kinds">["items"][number], "schema"> & { schema: Schema };

/** A stored document of any kind. */
export type StoredDocument = { id: string } & Record<string, unknown>;

const icons: Record<string, string> = {
  roles: rolesIcon,
  "standard-responses": responsesIcon,
  "web-deployments": deploymentsIcon,
};

export function kindIcon(kind: Kind): string {
  return icons[kind.id] ?? defaultIcon;
}

export function displayName(document: StoredDocument): string {
  return typeof document.name === "string" ? document.name : document.id;
}
