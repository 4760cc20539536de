import type { ReactNode } from "react";
import type { JourneyConnector, JourneyInput, JourneyNode } from "../../../../shared/api/generated";
import { Icon } from "../../../../shared/ui";
import { useFlows } from "../flows";
import { describeLimit, describeLimits, stepName } from "../model";
import { t } from "../texts";
import { eventIcons } from "./eventIcons";
import { type Cell, layOut } from "./layout";
import "./JourneyGraph.css";

interface JourneyGraphProps {
  journey: JourneyInput;
  selected: readonly string[];
  onSelect: (id: string) => void;
  /** The lower part of a step's tile. */
  details: (node: JourneyNode) => ReactNode;
  /** A connector's figure, and its share of all customers from 0 to 1. */
  flow?: (connector: JourneyConnector) => { text: string; share: number } | undefined;
}

const tileWidth = 184;
const gap = { x: 116, y: 24 };
const widestBand = 56;

/** Steps as tiles from left to right, joined by bands whose width shows the number of customers. */
export function JourneyGraph({ journey: { nodes, connectors }, selected, onSelect, details, flow }: JourneyGraphProps) {
  const flows = useFlows();
  const tileHeight = flow ? 148 : 92;
  const { cells, routes } = layOut(
    nodes.map(({ id }) => id),
    connectors ?? [],
  );
  const left = ({ column }: Cell) => column * (tileWidth + gap.x);
  const top = ({ row }: Cell) => row * (tileHeight + gap.y);
  const middle = (cell: Cell) => top(cell) + tileHeight / 2;
  const all = [...cells.values(), ...[...routes.values()].flat()];
  const size = { width: Math.max(...all.map(left)) + tileWidth, height: Math.max(...all.map(top)) + tileHeight };
  const nameOf = (id: string) => stepName(nodes.find((node) => node.id === id));

  const links = [...routes].map(([connector, route]) => {
    const hops = route
      .slice(1)
      .map((cell, index) => ({ x: left(cell) - gap.x / 2, from: middle(route[index] ?? cell), to: middle(cell) }));
    const curves = hops.map(
      ({ x, from, to }) => `${x - gap.x / 2},${from} C${x},${from} ${x},${to} ${x + gap.x / 2},${to}`,
    );
    const last = hops.at(-1);
    // Off centre, so that the labels of crossing connectors do not cover each other.
    const position = last && { left: last.x, top: last.from * 0.35 + last.to * 0.65 };
    return {
      key: `${connector.from} ${connector.to}`,
      connector,
      figure: flow?.(connector),
      path: `M${curves.join(" L")}`,
      position,
    };
  });

  return (
    <section className="journeys-canvas" dir="ltr" aria-label={t("picture")}>
      <div className="journeys-graph" style={size}>
        <svg {...size} aria-hidden="true">
          {links.map(({ key, path, figure }) => (
            <path key={key} d={path} data-counted={!!figure} strokeWidth={2 + (figure?.share ?? 0) * widestBand} />
          ))}
        </svg>
        {nodes.map((node) => {
          const cell = cells.get(node.id) ?? { column: 0, row: 0 };
          const filters = describeLimits(node, flows);
          return (
            <button
              key={node.id}
              type="button"
              className="journeys-tile"
              style={{ left: left(cell), top: top(cell), width: tileWidth, height: tileHeight }}
              title={[stepName(node), node.eventType, filters].join("\n").trim()}
              aria-pressed={selected.includes(node.id)}
              onClick={() => onSelect(node.id)}
            >
              <span className="journeys-tile-name row">
                <Icon icon={eventIcons[node.eventType]} />
                <span className="truncate">{stepName(node)}</span>
              </span>
              <span className="journeys-tile-event muted truncate">
                {filters || (node.name && t(`event.${node.eventType}`))}
              </span>
              {details(node)}
            </button>
          );
        })}
        <ul>
          {links.map(({ key, connector: { from, to, withinSeconds, sameConversation }, figure, position }) => (
            <li key={key} className="journeys-link" style={position}>
              <span className="visually-hidden">{t("connector", { from: nameOf(from), to: nameOf(to) })}</span>
              {figure && <strong>{figure.text}</strong>}
              {!!withinSeconds && <small>{describeLimit(withinSeconds)}</small>}
              {sameConversation && <small>{t("sameConversation")}</small>}
            </li>
          ))}
        </ul>
      </div>
    </section>
  );
}
