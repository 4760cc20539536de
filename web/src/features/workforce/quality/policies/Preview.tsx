import { api, errorMessage, hasStatus, useLoad } from "../../../../shared/api";
import type { QualityInteraction } from "../../../../shared/api/generated";
import { nameOf } from "../../../../shared/editing";
import { useDebounced } from "../../../../shared/state";
import { formatDateTime } from "../../../../shared/text";
import {
  Banner,
  type Column,
  FormDialog,
  Icon,
  mediumOf,
  ProgressBar,
  Section,
  Table,
  WhenLoaded,
} from "../../../../shared/ui";
import type { Draft, References } from "./model";
import { t } from "./texts";

type Row = Omit<QualityInteraction, "id"> & { id: string };

function useMatches({ criteria, division }: Draft) {
  const body = { criteria, division };
  return useLoad((signal) => api.post("/quality-policy-previews", { body, signal }), [body], { keepPrevious: true });
}

/** The interactions of the last week that the unsaved criteria match. */
export function Preview({ policy, references }: { policy: Draft; references: References }) {
  const result = useMatches(useDebounced(policy, 300));
  const columns: Column<Row>[] = [
    {
      header: t("ended"),
      cell: ({ endedAt, mediaType }) => (
        <span className="row" title={mediumOf(mediaType).label}>
          <Icon icon={mediumOf(mediaType).icon} /> {formatDateTime(endedAt)}
        </span>
      ),
    },
    { header: t("agent"), cell: ({ agent }) => nameOf(references.agents, agent) },
    { header: t("queue"), cell: ({ queue }) => nameOf(references.queues, queue), secondary: true },
  ];
  return (
    <aside className="editing-aside" aria-label={t("preview")}>
      <Section title={t("preview")}>
        {hasStatus(result.error, 422) ? (
          <Banner tone="warning">{result.error.reasons[0] ?? errorMessage(result.error)}</Banner>
        ) : (
          <WhenLoaded result={result}>
            {({ total, matched, interactions }) => (
              <>
                <output className="quality-policy-count">{t("matches", { matched, count: total })}</output>
                <ProgressBar label={t("share")} value={matched / total} />
                {matched === 0 ? (
                  <p className="muted">{t(total === 0 ? "noInteractions" : "noMatches")}</p>
                ) : (
                  <Table
                    label={t("matchList")}
                    columns={columns}
                    rows={interactions.map((each) => ({ ...each, id: String(each.id) }))}
                    link={({ id }) => `/quality/interactions/${id}`}
                    scrolls
                  />
                )}
                {matched > interactions.length && (
                  <p className="muted">{t("newest", { count: interactions.length })}</p>
                )}
              </>
            )}
          </WhenLoaded>
        )}
      </Section>
    </aside>
  );
}

interface DeletionProps {
  policy: Draft;
  onConfirm: () => Promise<unknown>;
  onClose: () => void;
}

/** Shows how much a policy would delete. It can be confirmed only once the count is known. */
export function DeletionDialog({ policy, onConfirm, onClose }: DeletionProps) {
  const result = useMatches(policy);
  return (
    <FormDialog
      title={t("confirmTitle")}
      submitLabel={t("confirm")}
      danger
      disabled={!result.data}
      onSubmit={onConfirm}
      onClose={onClose}
    >
      {() => (
        <>
          <WhenLoaded result={result}>
            {({ matched, total }) => <Banner tone="warning">{t("confirmCount", { matched, count: total })}</Banner>}
          </WhenLoaded>
          <p>{policy.delete ? t("confirmAtOnce") : t("confirmLater", { count: policy.retain?.days ?? 0 })}</p>
          <p className="muted">{t("confirmExceptions")}</p>
        </>
      )}
    </FormDialog>
  );
}
