import icon from "icons/envelope-slash.svg";
import { useState } from "react";
import { api, type ListPage, readPages, useLoad } from "../../../shared/api";
import type { FilteredMail } from "../../../shared/api/generated";
import { useQueryParameter } from "../../../shared/router";
import { useDebounced } from "../../../shared/state";
import { formatDateTime } from "../../../shared/text";
import { Button, type Column, EmptyState, Page, SearchInput, Select, Table, WhenLoaded } from "../../../shared/ui";
import { FilteredMailDialog } from "./FilteredMailDialog";
import { ReasonBadge, reasons } from "./ReasonBadge";
import { t } from "./texts";
import "./FilteredMailPage.css";

const columns: Column<FilteredMail>[] = [
  { header: t("subject"), cell: ({ subject }) => subject || t("noSubject"), wide: true },
  { header: t("from"), cell: ({ from }) => from ?? t("noSender") },
  { header: t("reason"), cell: ({ reason }) => <ReasonBadge reason={reason} /> },
  { header: t("mailbox"), cell: ({ mailbox, mailboxName }) => mailboxName ?? mailbox, secondary: true },
  { header: t("received"), cell: ({ time }) => formatDateTime(time), secondary: true },
];

export function FilteredMailPage() {
  const [typed, setTyped] = useQueryParameter("q");
  const [reason, setReason] = useQueryParameter("reason");
  const [opened, setOpened] = useQueryParameter("mail");
  const [pages, setPages] = useState(1);
  const filters = { q: useDebounced(typed.trim()), reason: reasons.find((each) => each === reason) };
  const list = useLoad(
    (signal) =>
      readPages<FilteredMail>((cursor) => api.get("/filtered-mail", { query: { ...filters, cursor }, signal }), pages),
    [filters, pages],
    { keepPrevious: true },
  );
  const link = ({ id }: FilteredMail) => `/filtered-mail?${new URLSearchParams({ q: typed, reason, mail: id })}`;
  const empty = typed || reason ? "noMatch" : "empty";
  const content = ({ items, nextCursor }: ListPage<FilteredMail>) =>
    items.length === 0 ? (
      <EmptyState icon={icon} title={t(empty)} description={t(`${empty}Hint`)} />
    ) : (
      <>
        <Table label={t("title")} columns={columns} rows={items} link={link} />
        {nextCursor && (
          <Button className="mailfolder-more" busy={list.loading} onClick={() => setPages(pages + 1)}>
            {t("showMore")}
          </Button>
        )}
      </>
    );
  return (
    <Page title={t("title")}>
      <div className="mailfolder-filters">
        <SearchInput label={t("search")} value={typed} onChange={({ target }) => setTyped(target.value)} />
        <Select aria-label={t("reason")} value={reason} onChange={({ target }) => setReason(target.value)}>
          <option value="">{t("allReasons")}</option>
          {reasons.map((each) => (
            <option key={each} value={each}>
              {t(`reason.${each}`)}
            </option>
          ))}
        </Select>
        <p className="muted">{t("about")}</p>
      </div>
      <WhenLoaded result={list}>{content}</WhenLoaded>
      {opened && <FilteredMailDialog id={opened} onChange={list.reload} onClose={() => setOpened("")} />}
    </Page>
  );
}
