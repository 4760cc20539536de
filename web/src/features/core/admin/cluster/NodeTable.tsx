import { api } from "../../../../shared/api";
import { Badge, Button, type Column, Table, toast, toastError } from "../../../../shared/ui";
import { isUp, type NodeStatus } from "./status";
import { t } from "./texts";

interface NodeTableProps {
  nodes: NodeStatus[];
  onDrain: (node: string) => void;
  onChange: () => void;
}

export function NodeTable({ nodes, onDrain, onChange }: NodeTableProps) {
  const undrain = async (id: string) => {
    await api.post("/cluster/nodes/{id}/undrain", { path: { id }, body: {} });
    toast(t("undrained", { node: id }));
    onChange();
  };
  const columns: Column<NodeStatus>[] = [
    { header: t("node"), cell: ({ id }) => <strong>{id}</strong> },
    {
      header: t("state"),
      cell: (node) => (
        <span className="row">
          <Badge tone={isUp(node) ? "success" : "danger"}>{t(isUp(node) ? "up" : "down")}</Badge>
          {node.draining && <Badge tone="warning">{t("draining")}</Badge>}
        </span>
      ),
    },
    { header: t("address"), secondary: true, cell: ({ address }) => address },
    { header: t("zone"), secondary: true, cell: ({ zone }) => zone },
    { header: t("version"), secondary: true, cell: ({ version }) => version },
    { header: t("replicas"), numeric: true, cell: ({ replicas }) => replicas },
    { header: t("leads"), numeric: true, cell: ({ shardsLed }) => shardsLed },
    {
      header: t("commit"),
      hint: t("commitHint"),
      numeric: true,
      secondary: true,
      cell: ({ health }) => typeof health?.commitP99Ms === "number" && t("milliseconds", { time: health.commitP99Ms }),
    },
  ];
  if (nodes.length > 1) {
    columns.push({
      header: t("actions"),
      cell: ({ id, draining }) => (
        <Button size="small" onClick={() => (draining ? undrain(id).catch(toastError) : onDrain(id))}>
          {t(draining ? "undrain" : "drain")}
        </Button>
      ),
    });
  }
  return <Table label={t("nodes")} columns={columns} rows={nodes} scrolls />;
}
