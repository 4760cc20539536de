import exportIcon from "icons/download.svg";
import emptyIcon from "icons/people.svg";
import { useState } from "react";
import { basePath } from "../../../../shared/api";
import type { CampaignContact, CampaignStatus, ContactColumn } from "../../../../shared/api/generated";
import { fromSearch, Link, useSearch, withSearch } from "../../../../shared/router";
import { useDebounced } from "../../../../shared/state";
import { formatDateTime, labelOf } from "../../../../shared/text";
import { type Column, EmptyState, LinkButton, PolledPages, SearchInput, Table } from "../../../../shared/ui";
import { campaignPath } from "../documents";
import { Filter, resultOptions } from "../Filter";
import { Result } from "../status";
import { t } from "../texts";

export const stateOptions = (["ready", "waiting", "inProgress", "done", "skipped"] as const).map((id) => ({
  id,
  name: t(`contact.${id}`),
}));

/** So many of the list's columns come before the campaign's own, and the others follow. */
const leadingColumns = 2;

/** The contacts of a campaign, with the reason why each was or was not tried. */
export function Contacts({ status: { id, contacts }, columns }: { status: CampaignStatus; columns: ContactColumn[] }) {
  // The search stays out of the URL, because it is personal data.
  const [search, setSearch] = useState("");
  const { state, reason } = fromSearch(useSearch());
  const filters = { state, reason, q: useDebounced(search.trim()) || undefined };
  const reasons = resultOptions.filter((option) => option.id === reason || option.id in contacts.reasons);
  const empty = <EmptyState icon={emptyIcon} title={t(contacts.total > 0 ? "noContactMatches" : "emptyList")} />;
  return (
    <>
      <div className="campaigns-bar">
        <SearchInput label={t("searchContacts")} value={search} onChange={({ target }) => setSearch(target.value)} />
        <Filter name="state" label={t("state")} all={t("allStates")} options={stateOptions} />
        <Filter name="reason" label={t("reason")} all={t("allReasons")} options={reasons} />
        <span className="campaigns-bar-end">
          <LinkButton external icon={exportIcon} to={`${basePath}/campaigns/${id}/export`}>
            {t("exportContacts")}
          </LinkButton>
        </span>
      </div>
      <PolledPages<CampaignContact> path={`/campaigns/${id}/contacts`} filters={filters} pauseMs={3000} empty={empty}>
        {(items) => (
          <Table
            label={t("contacts")}
            columns={columnsOf(id, columns)}
            rows={items.map((item) => ({ ...item, id: String(item.contact.id) }))}
            scrolls
          />
        )}
      </PolledPages>
    </>
  );
}

function columnsOf(campaign: string, ofList: readonly ContactColumn[]): Column<CampaignContact>[] {
  const values = ofList.map(
    ({ name, heading }): Column<CampaignContact> => ({
      id: `value.${name}`,
      header: heading ?? labelOf(name),
      cell: ({ contact }) => contact.values[name] ?? "–",
    }),
  );
  const attempts = ({ contact, attempts }: CampaignContact) =>
    attempts > 0 ? (
      <Link to={withSearch(campaignPath(campaign), { tab: "attempts", contact: String(contact.id) })}>
        {t("attemptCount", { count: attempts })}
      </Link>
    ) : (
      "–"
    );
  const state = ({ state, dueAt }: CampaignContact) => (
    <div className="campaigns-lines">
      {t(`contact.${state}`)}
      {dueAt && <small className="muted">{t("until", { time: formatDateTime(dueAt) })}</small>}
    </div>
  );
  return [
    ...values.slice(0, leadingColumns),
    { header: t("state"), cell: state },
    { header: t("reason"), cell: ({ reason, detail }) => (reason ? <Result result={reason} detail={detail} /> : "–") },
    { header: t("attempts"), cell: attempts },
    ...values.slice(leadingColumns).map((column) => ({ ...column, secondary: true })),
  ];
}
