import type { ReactNode } from "react";
import { Tabs } from "../../../../shared/ui";
import { t } from "../texts";

export type Side = "script" | "suggestions" | "details" | "history";

export interface SidePart {
  id: Side;
  label: ReactNode;
  content: ReactNode;
}

interface SidePaneProps {
  parts: readonly SidePart[];
  selected: Side;
  onSelect: (side: Side) => void;
}

/** The pane beside a conversation. It has tabs if there is more to show than the customer. */
export function SidePane({ parts, ...choice }: SidePaneProps) {
  const content = parts.find(({ id }) => id === choice.selected)?.content;
  if (parts.length === 1) return <>{content}</>;
  return (
    <div className="details side-pane">
      <Tabs label={t("sidePane")} tabs={parts} {...choice}>
        {content}
      </Tabs>
    </div>
  );
}
