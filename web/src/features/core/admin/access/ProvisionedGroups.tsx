import { readList, useLoad } from "../../../../shared/api";
import type { ProvisionedGroup } from "../../../../shared/api/generated";
import { formatNumber } from "../../../../shared/text";
import { type Column, Section, Table, WhenLoaded } from "../../../../shared/ui";
import { CopyableUrl } from "./Copyable";
import { t } from "./texts";
import "./ProvisionedGroups.css";

const columns: Column<ProvisionedGroup>[] = [
  { header: t("group"), wide: true, cell: ({ name }) => name },
  { header: t("externalId"), wide: true, secondary: true, cell: ({ externalId }) => <code>{externalId}</code> },
  { header: t("members"), cell: ({ members }) => formatNumber(members) },
];

async function loadGroups(signal: AbortSignal): Promise<ProvisionedGroup[]> {
  const items = await readList("/provisioned-groups", signal);
  return items.sort((a, b) => a.name.localeCompare(b.name));
}

/** The groups that a mapping can name. */
export function ProvisionedGroups() {
  const groups = useLoad(loadGroups, []);
  return (
    <div className="admin-provisioned">
      <Section title={t("groups")} description={t("groupsDescription")}>
        <CopyableUrl label={t("scimUrl")} path="/scim/v2" />
        <WhenLoaded result={groups}>
          {(rows) =>
            rows.length > 0 ? (
              <Table label={t("groups")} columns={columns} rows={rows} />
            ) : (
              <p className="muted">{t("noGroups")}</p>
            )
          }
        </WhenLoaded>
      </Section>
    </div>
  );
}
