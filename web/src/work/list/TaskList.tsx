import { api, usePolled } from "../../api";
import { Table, WhenLoaded } from "../../ui";
import { t } from "../texts";

export function TaskList() {
  const page = usePolled((signal) => api.get("/workitems", { signal }), [], 5000);
  return (
    <WhenLoaded result={page}>
      {({ items }) => (
        <Table label={t("workItems")} columns={[{ header: t("name"), cell: ({ name }) => name }]} rows={items} />
      )}
    </WhenLoaded>
  );
}
