import type { ReactNode } from "react";
import { TextContent } from "./content/TextContent";
import "./Facts.css";

/** A label and its value. A fact without a value is left out. */
export type Fact = readonly [label: string, value: ReactNode];

export function Facts({ facts }: { facts: readonly Fact[] }) {
  return (
    <dl className="details-facts">
      {facts.map(
        ([label, value], index) =>
          value && (
            // biome-ignore lint/suspicious/noArrayIndexKey: labels can repeat, and the rows hold no state
            <div key={index}>
              <dt>{label}</dt>
              <dd>{typeof value === "string" ? <TextContent text={value} /> : value}</dd>
            </div>
          ),
      )}
    </dl>
  );
}
