import predictedIcon from "icons/stars.svg";
import { useId, useState } from "react";
import { Badge, FieldGroup, SearchInput } from "../../../../shared/ui";
import { t as assistText } from "../assist/texts";
import { matchesQuery } from "../model/search";
import { t } from "../texts";

interface WrapUpCodesProps {
  codes: readonly { id: string; name: string }[];
  /** The copilot's codes, the likeliest first. None of them is chosen for the agent. */
  predicted: readonly string[];
  chosen: string;
  hint?: string;
  error?: string;
  onChoose: (id: string) => void;
}

/** With more codes than this, a search box appears. */
const scannableCodes = 12;

export function WrapUpCodes({ codes, predicted, chosen, hint, error, onChoose }: WrapUpCodesProps) {
  const group = useId();
  const [query, setQuery] = useState("");
  // A late prediction must not move the codes among which the agent is choosing.
  const [fixedOrder, fixOrder] = useState<readonly string[]>();
  const first = fixedOrder ?? predicted;
  const rank = (id: string) => (first.includes(id) ? first.indexOf(id) : first.length);
  const shown = codes
    .filter(({ id, name }) => id === chosen || matchesQuery(query, name))
    .sort((a, b) => rank(a.id) - rank(b.id));
  return (
    <>
      {codes.length > scannableCodes && (
        <SearchInput label={t("searchCodes")} value={query} onChange={(event) => setQuery(event.target.value)} />
      )}
      <FieldGroup label={t("outcome")} hint={hint} error={error}>
        <div className="wrap-up-codes">
          {shown.map(({ id, name }) => (
            <label key={id}>
              <input
                type="radio"
                name={group}
                aria-label={name}
                aria-describedby={predicted.includes(id) ? group + id : undefined}
                checked={id === chosen}
                onFocus={() => fixOrder(first)}
                onChange={() => onChoose(id)}
              />
              {name}
              {predicted.includes(id) && (
                <span id={group + id} className="row">
                  <Badge tone="accent" icon={predictedIcon}>
                    {assistText("predicted")}
                  </Badge>
                </span>
              )}
            </label>
          ))}
        </div>
      </FieldGroup>
    </>
  );
}
