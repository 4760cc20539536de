import { useState } from "react";
import { api } from "../../../../shared/api";
import type { User, UserGrant } from "../../../../shared/api/generated";
import { formatList } from "../../../../shared/text";
import { Banner, Button, type Column, ConfirmDialog, Section, Table } from "../../../../shared/ui";
import { everyDivision } from "../divisions";
import { t as adminText } from "../texts";
import type { RoleChoice } from "../users/roles";
import { t } from "./texts";

/** The rights that a user has from SCIM and identity providers, and the user's linked accounts. */
export function UserGrants({ user, roles, onUnlinked }: { user: User; roles: RoleChoice[]; onUnlinked: () => void }) {
  const [isUnlinking, setUnlinking] = useState(false);
  if (user.grants.length + user.issuers.length === 0) return null;
  const listed = (names: string[]) => names.join(", ") || adminText("none");
  const roleName = (id: string) => roles.find((role) => role.id === id)?.name ?? id;
  const columns: Column<UserGrant>[] = [
    {
      header: t("source"),
      cell: ({ source }) =>
        source === "scim" ? t("scimSource") : t("providerSource", { id: source.replace("sso:", "") }),
    },
    { header: adminText("roles"), cell: (grant) => listed(grant.roles.map(roleName)) },
    {
      header: adminText("divisions"),
      cell: ({ divisions }) => (divisions.includes(everyDivision) ? adminText("allDivisions") : listed(divisions)),
    },
  ];
  const rows = user.grants.map((grant) => ({ ...grant, id: grant.source }));
  const unlink = (
    <Button size="small" onClick={() => setUnlinking(true)}>
      {t("unlink")}
    </Button>
  );
  return (
    <Section title={t("grants")} description={t("grantsDescription")}>
      {user.rightsWarning && <Banner tone="warning">{user.rightsWarning}</Banner>}
      {rows.length > 0 && <Table label={t("grants")} columns={columns} rows={rows} />}
      {user.issuers.length > 0 && (
        <Banner tone="neutral" action={unlink}>
          {t("linked", { issuers: formatList(user.issuers) })}
        </Banner>
      )}
      {isUnlinking && (
        <ConfirmDialog
          title={t("unlinkTitle", { name: user.name })}
          description={t("unlinkDescription")}
          confirmLabel={t("unlink")}
          danger
          onConfirm={() => api.delete("/users/{id}/identities", { path: { id: user.id } }).then(onUnlinked)}
          onClose={() => setUnlinking(false)}
        />
      )}
    </Section>
  );
}
