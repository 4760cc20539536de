import type { QueueInput, QueueMemberInput } from "../../../../shared/api/generated";
import { Badge } from "../../../../shared/ui";
import type { DocumentForm } from "../kinds/documentForm";
import { toDocument } from "../kinds/draft";
import { type Ring, ringsOf } from "./rings";
import { stepsOf } from "./steps";
import { t } from "./texts";
import "./RoutingPicture.css";

const radius = 100;
const centreRadius = 16;
const dotSpacing = 9;
const colorOf = (ring: number) => `var(--color-series-${ring % 6})`;

/** The stages and rings of the queue as the form has it now. */
export function RoutingPicture({ form }: { form: DocumentForm }) {
  const { document } = toDocument(form.schema, form.draft);
  const queue = document as QueueInput;
  const rings = ringsOf(queue, document.members as QueueMemberInput[], form.snapshot);
  const steps = stepsOf(queue, rings, form.snapshot).map((step, key) => ({ ...step, key }));
  return (
    <div className="admin-routing">
      <ol aria-label={t("steps")}>
        {steps.map(({ key, title, time, details, ring, isUnreached }) => (
          <li key={key}>
            <span
              className="admin-routing-mark"
              data-ring={ring}
              style={{ color: ring === undefined ? undefined : colorOf(ring) }}
            />
            <strong>{title}</strong>
            {isUnreached ? <Badge tone="warning">{t("unreached")}</Badge> : <span className="muted">{time}</span>}
            <p className="muted">{details.filter(Boolean).join(" · ")}</p>
          </li>
        ))}
      </ol>
      <Rings rings={rings} />
    </div>
  );
}

/** One band for each ring, with a dot for each agent as far as they fit. The list has the same facts in words. */
function Rings({ rings }: { rings: Ring[] }) {
  const width = (radius - centreRadius) / rings.length;
  return (
    <svg viewBox={`${-radius} ${-radius} ${2 * radius} ${2 * radius}`} aria-hidden="true">
      {rings.map(({ agents, isReached }, index) => {
        const middle = centreRadius + (index + 0.5) * width;
        const shown = agents.slice(0, Math.floor((2 * Math.PI * middle) / dotSpacing));
        return (
          <g key={middle} style={{ color: colorOf(index) }} opacity={isReached ? 1 : 0.35}>
            <circle className="admin-routing-band" r={middle} strokeWidth={Math.max(width - 2, width / 2)} />
            {shown.map((agent, position) => (
              <circle
                key={agent}
                cy={-middle}
                r={Math.min(3.5, width / 3)}
                transform={`rotate(${(360 * position) / shown.length + 25 * index})`}
              />
            ))}
          </g>
        );
      })}
      <circle r={centreRadius / 2.5} />
    </svg>
  );
}
