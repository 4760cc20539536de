import icon from "icons/envelope-check.svg";
import { useState } from "react";
import { api, readPages, usePolled } from "../../../../shared/api";
import type { MailReview } from "../../../../shared/api/generated";
import { matchPath, usePath, useQueryParameter } from "../../../../shared/router";
import { formatDateTime } from "../../../../shared/text";
import { Button, type Column, EmptyState, Page, Table, Tabs, WhenLoaded } from "../../../../shared/ui";
import { t } from "../texts";
import { ReviewPage } from "./ReviewPage";

const states: MailReview["state"][] = ["pending", "approved", "rejected"];
const pollMs = 5000;

const columns: Column<MailReview>[] = [
  { header: t("subject"), wide: true, cell: ({ mail }) => mail.heading.subject || t("noSubject") },
  { header: t("to"), secondary: true, cell: ({ mail }) => mail.heading.to.join(", ") },
  { header: t("agent"), cell: ({ agentName }) => agentName },
  { header: t("written"), secondary: true, cell: ({ time }) => formatDateTime(time) },
];
const reviewer: Column<MailReview> = { header: t("reviewer"), secondary: true, cell: (row) => row.reviewerName };

export function ReviewPages() {
  const id = matchPath("/mail-review/{id}", usePath())?.id;
  const [chosen, choose] = useQueryParameter("state");
  if (id) return <ReviewPage key={id} id={id} />;
  const state = states.find((each) => each === chosen) ?? "pending";
  const tabs = states.map((each) => ({ id: each, label: t(`state.${each}`) }));
  return (
    <Page title={t("mailReview")}>
      <Tabs label={t("mailReview")} tabs={tabs} selected={state} onSelect={choose}>
        <ReviewList key={state} state={state} />
      </Tabs>
    </Page>
  );
}

function ReviewList({ state }: { state: MailReview["state"] }) {
  const [pages, setPages] = useState(1);
  const reviews = usePolled(
    (signal) => readPages((cursor) => api.get("/mail-reviews", { query: { state, cursor }, signal }), pages),
    [pages],
    pollMs,
    { keepPrevious: true },
  );
  return (
    <WhenLoaded result={reviews}>
      {({ items, nextCursor }) =>
        items.length === 0 ? (
          <EmptyState icon={icon} title={t(`empty.${state}`)} description={t("emptyHint")} />
        ) : (
          <>
            <Table
              label={t(`state.${state}`)}
              columns={state === "pending" ? columns : [...columns, reviewer]}
              rows={items}
              link={({ id }) => `/mail-review/${id}`}
            />
            {nextCursor && <Button onClick={() => setPages(pages + 1)}>{t("loadMore")}</Button>}
          </>
        )
      }
    </WhenLoaded>
  );
}
