import { api, readPages, usePolled } from "../api";
import type { CampaignStatus } from "../api/generated";
import { type Column, Page, Table, WhenLoaded } from "../ui";
import { t } from "./texts";

const columns: Column<CampaignStatus>[] = [
  { header: t("name"), cell: ({ name }) => name },
  { header: t("list"), cell: ({ listName }) => listName },
];

export function CampaignPages() {
  const statuses = usePolled(
    (signal) => readPages((cursor) => api.get("/campaign-statuses", { query: { cursor }, signal })),
    [],
  );
  return (
    <Page title={t("campaigns")}>
      <WhenLoaded result={statuses}>
        {({ items }) => <Table label={t("campaigns")} columns={columns} rows={items} />}
      </WhenLoaded>
    </Page>
  );
}
