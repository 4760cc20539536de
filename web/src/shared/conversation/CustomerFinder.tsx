import { useId, useState } from "react";
import { errorMessage, useAction, useLoad } from "../api";
import type { CustomerMatch, CustomerSearchResult, FoundCustomer } from "../api/generated";
import { useDebounced } from "../state";
import { labelOf } from "../text";
import { Avatar, Badge, Banner, Button, Field, Input, WhenLoaded } from "../ui";
import { t } from "./texts";
import "./CustomerFinder.css";

export function customerName({ name, emails, phones }: CustomerMatch): string {
  return name || emails?.[0] || phones?.[0] || t("unnamed");
}

interface CustomerFinderProps {
  initialText?: string;
  search: (query: { q: string; limit: number }, signal: AbortSignal) => Promise<CustomerSearchResult>;
  /** The label of each result's button. Enter picks nothing, because a wrong customer is hard to undo. */
  action: string;
  onPick: (customer: FoundCustomer) => Promise<unknown>;
}

const limit = 6;

/** Searches customers while the user types, and lets the user pick one. */
export function CustomerFinder({ initialText = "", search, action, onPick }: CustomerFinderProps) {
  const id = useId();
  const [typed, setTyped] = useState(initialText);
  const q = useDebounced(typed.trim());
  const found = useLoad(async (signal) => (q ? search({ q, limit }, signal) : null), [q], { keepPrevious: true });
  const pick = useAction(onPick);
  return (
    <div className="stack">
      <Field label={t("searchLabel")} hint={t("searchHint")}>
        <Input value={typed} maxLength={200} autoComplete="off" onChange={(event) => setTyped(event.target.value)} />
      </Field>
      {pick.error !== undefined && <Banner tone="danger">{errorMessage(pick.error)}</Banner>}
      <WhenLoaded result={found}>
        {(result) =>
          result && (
            <>
              {result.items.length === 0 && <Banner tone="neutral">{t("noCustomer")}</Banner>}
              {result.items.map((match) => (
                <div key={match.id} className="customer-match">
                  <Avatar name={match.name} />
                  <div id={id + match.id}>
                    <p className="row">
                      <strong className="truncate">{match.name || t("unnamed")}</strong>
                      {match.segment && <Badge tone="accent">{labelOf(match.segment)}</Badge>}
                    </p>
                    <p className="muted">{[...match.emails, ...match.phones].join(" · ")}</p>
                  </div>
                  <Button aria-describedby={id + match.id} busy={pick.busy} onClick={() => pick.run(match)}>
                    {action}
                  </Button>
                </div>
              ))}
              <SearchNotes result={result} />
            </>
          )
        }
      </WhenLoaded>
    </div>
  );
}

/** Explains why a result may lack a customer. */
export function SearchNotes({ result, flush }: { result: CustomerSearchResult; flush?: boolean }) {
  if (!result.isIndexComplete)
    return (
      <Banner tone="warning" flush={flush}>
        {t("indexIncomplete")}
      </Banner>
    );
  return result.hasMore ? (
    <Banner tone="neutral" flush={flush}>
      {t("moreCustomers")}
    </Banner>
  ) : null;
}
