import checkIcon from "icons/check-lg.svg";
import { api, largestPage, useLoad } from "../../../../shared/api";
import type { PermissionInfo } from "../../../../shared/api/generated";
import { Icon, Section, WhenLoaded } from "../../../../shared/ui";
import { t as adminText } from "../texts";
import { builtIn } from "../users/roles";
import { permissionNames, t } from "./texts";
import "./BuiltInRoles.css";

export function usePermissions() {
  return useLoad(
    async (signal) => (await api.get("/permissions", { query: { limit: largestPage }, signal })).items,
    [],
  );
}

export function isGranted(permission: PermissionInfo, role: string): boolean {
  return permission.roles.some((each) => each === role);
}

/** A matrix of the permissions that each built-in role has. */
export function BuiltInRoles() {
  const permissions = usePermissions();
  const row = (permission: PermissionInfo) => (
    <tr key={permission.id}>
      <th scope="row">{permissionNames[permission.id] ?? permission.id}</th>
      {builtIn.map((role) => (
        <td key={role}>
          {isGranted(permission, role) && (
            <span role="img" aria-label={adminText("yes")}>
              <Icon icon={checkIcon} />
            </span>
          )}
        </td>
      ))}
    </tr>
  );
  return (
    <div className="admin-matrix">
      <Section title={t("builtIn")} description={t("builtInAbout")}>
        <WhenLoaded result={permissions}>
          {(items) => (
            // biome-ignore lint/a11y/noNoninteractiveTabindex: the matrix must be scrollable by keyboard.
            <div tabIndex={0}>
              <table aria-label={t("builtIn")}>
                <thead>
                  <tr className="muted">
                    <th scope="col">{t("permission")}</th>
                    {builtIn.map((role) => (
                      <th key={role} scope="col">
                        {adminText(`role.${role}`)}
                      </th>
                    ))}
                  </tr>
                </thead>
                <tbody>{items.map(row)}</tbody>
              </table>
            </div>
          )}
        </WhenLoaded>
      </Section>
    </div>
  );
}
