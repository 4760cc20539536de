import syncIcon from "icons/arrow-repeat.svg";
import { api, useAction, usePolled } from "../../../../shared/api";
import type { PhoneSystemSync } from "../../../../shared/api/generated";
import { formatDateTime } from "../../../../shared/text";
import { Banner, Button, Section, Table, toast, toastError, WhenLoaded } from "../../../../shared/ui";
import { t } from "./colleagueTexts";

const refreshMs = 5000;

/** The result of a phone system's last sync of users, and a button that starts one. */
export function LastSync({ id }: { id: string }) {
  const path = { id };
  const last = usePolled((signal) => api.get("/phone-systems/{id}/sync", { path, signal }), [id], refreshMs);
  const sync = useAction(() =>
    api.post("/phone-systems/{id}/sync", { path }).then(({ problem }) => {
      last.reload();
      if (!problem) toast(t("synced"));
    }, toastError),
  );
  return (
    <Section title={t("lastSync")}>
      <WhenLoaded result={last}>{(result) => <Result result={result} />}</WhenLoaded>
      <div>
        <Button icon={syncIcon} busy={sync.busy} onClick={() => sync.run()}>
          {t("syncNow")}
        </Button>
      </div>
    </Section>
  );
}

function Result({ result }: { result: PhoneSystemSync }) {
  const { syncedAt, problem, presenceProblem, users, skipped, malformed, errors } = result;
  const counts = [
    t("syncedUsers", { count: users }),
    skipped > 0 && t("skippedUsers", { count: skipped }),
    malformed > 0 && t("malformedUsers", { count: malformed }),
  ];
  return (
    <>
      {problem && <Banner tone="danger">{t("syncFailed", { problem })}</Banner>}
      <p>{syncedAt ? `${formatDateTime(syncedAt)}: ${counts.filter(Boolean).join(", ")}.` : t("neverSynced")}</p>
      {presenceProblem && <Banner tone="warning">{t("presenceFailed", { problem: presenceProblem })}</Banner>}
      {errors.length > 0 && (
        <div className="telephony-sync-errors">
          <Table
            scrolls
            label={t("syncErrors")}
            columns={[
              { header: t("user"), cell: ({ user }) => user },
              { header: t("reason"), cell: ({ reason }) => reason },
            ]}
            rows={errors.map((error, index) => ({ id: String(index), ...error }))}
          />
        </div>
      )}
    </>
  );
}
