import { useState } from "react";
import { useList } from "../api";
import type { ConversationLabel } from "../api/generated";
import { containsTyped } from "../text";
import { Badge, Dialog, ErrorState, PickList, Skeleton } from "../ui";
import { LabelDot } from "./LabelChips";
import { t } from "./texts";

interface LabelDialogProps {
  /** The conversation's. */
  division: string;
  chosen: readonly ConversationLabel[];
  onToggle: (label: ConversationLabel) => void;
  onClose: () => void;
}

/** Lists the labels that a conversation can have. It stays open, so that several can be chosen. */
export function LabelDialog({ division, chosen, onToggle, onClose }: LabelDialogProps) {
  const [query, setQuery] = useState("");
  const { data, error, reload } = useList("/labels");
  const usable = (data ?? []).filter((label) => (label.division ?? division) === division);
  const items = usable
    .filter(({ name }) => containsTyped(name, query))
    .sort((a, b) => a.name.localeCompare(b.name))
    .map(({ id, name, color, description }) => ({
      id,
      name,
      color: color ?? "",
      label: name,
      description: description ?? undefined,
      leading: <LabelDot color={color ?? ""} />,
      trailing: chosen.some((each) => each.id === id) && <Badge tone="accent">{t("added")}</Badge>,
    }));
  const waiting = error === undefined ? <Skeleton /> : <ErrorState error={error} onRetry={reload} />;
  return (
    <Dialog title={t("labels")} description={t("hint")} onClose={onClose} closeOnOutsideClick>
      <PickList
        label={t("find")}
        query={query}
        onQueryChange={setQuery}
        items={items}
        onPick={({ id, name, color }) => {
          setQuery("");
          onToggle({ id, name, color });
        }}
        empty={data ? (usable.length === 0 ? t("none") : undefined) : waiting}
      />
    </Dialog>
  );
}
