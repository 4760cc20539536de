import { t } from "./texts";

export const passwordLength = { minimum: 12, maximum: 256 };

/** Returns why the server would refuse a new password, or undefined. */
export function passwordProblem(password: string): string | undefined {
  const length = [...password].length;
  const fits = length >= passwordLength.minimum && length <= passwordLength.maximum;
  return fits ? undefined : t("passwordLength", passwordLength);
}
