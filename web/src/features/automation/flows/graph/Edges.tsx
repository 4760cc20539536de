import type { Layout } from "../layout/layout";
import { roundedPath } from "./drawing";
import type { Overlay } from "./overlay";

const thinnest = 1.5;
const thickest = 5;

/** The arrows of a graph. `active` names a step or an exit whose arrows stand out. */
export function Edges({
  lines,
  overlay: { visited, counts },
  active,
}: {
  lines: Layout["lines"];
  overlay: Overlay;
  active?: string;
}) {
  const most = Math.max(1, ...(counts?.values() ?? []));
  const emphasised = lines.map((line) => {
    const { id, from, to } = line.edge;
    const count = counts?.get(id) ?? 0;
    return {
      ...line,
      count,
      emphasis: visited?.has(id) ? 3 : [id, from, to].includes(active ?? "") ? 2 : Math.sign(count),
    };
  });
  return (
    <svg className="flows-edges" aria-hidden="true">
      {emphasised
        .sort((a, b) => a.emphasis - b.emphasis)
        .map(({ edge, points, isLoop, count, emphasis }) => (
          <g key={edge.id} data-emphasis={["none", "used", "active", "visited"][emphasis]}>
            <path
              d={roundedPath(points)}
              fill="none"
              stroke="currentColor"
              strokeWidth={thinnest + ((thickest - thinnest) * count) / most}
              strokeDasharray={isLoop ? "5 4" : undefined}
            />
            <path d={`M${points.at(-1)?.x} ${points.at(-1)?.y}l-5 -8h10z`} fill="currentColor" />
          </g>
        ))}
    </svg>
  );
}
