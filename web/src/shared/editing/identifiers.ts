import { t } from "./texts";

/** Stands for a new document in a URL. No ID contains "~". */
export const newId = "~new";

/** Suggests an ID for a name: "Café orders" gives "cafe-orders". */
export function suggestId(name: string): string {
  const plain = name.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();
  return plain
    .replace(/[^a-z0-9._]+/g, "-")
    .slice(0, 64)
    .replace(/^[-.]+|[-.]+$/g, "");
}

/** Returns why a text cannot be an ID, or undefined. Browsers resolve "." and ".." in a path, so those are refused. */
export function idProblem(id: string): string | undefined {
  return /^(?!\.\.?$)[\w.-]{1,64}$/.test(id) ? undefined : t("idInvalid");
}
