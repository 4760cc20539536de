import exportIcon from "icons/download.svg";
import deleteIcon from "icons/trash.svg";
import { useState } from "react";
import { ApiError, api, basePath, hasStatus, useLoad, useSession } from "../../../../shared/api";
import type { ForecastChange, ForecastDetail } from "../../../../shared/api/generated";
import { nameOf } from "../../../../shared/editing";
import { navigate, withSearch } from "../../../../shared/router";
import { formatWeek } from "../../../../shared/text";
import { ConfirmDialog, IconButton, LinkButton, Page, WhenLoaded } from "../../../../shared/ui";
import { NextStep } from "../overview/NextStep";
import { ForecastView } from "./ForecastView";
import { t } from "./texts";

async function load(id: string, signal: AbortSignal) {
  const detail = await api.get("/forecasts/{id}", { path: { id }, signal });
  const overview = await api.get("/business-units/{id}/overview", {
    path: { id: detail.forecast.businessUnit },
    signal,
  });
  return { detail, groups: detail.groups.map(({ group }) => ({ id: group, name: nameOf(overview.groups, group) })) };
}

export function ForecastPage({ id }: { id: string }) {
  const loaded = useLoad((signal) => load(id, signal), [id]);
  const [saved, setSaved] = useState<ForecastDetail>();
  const [isDeleting, setDeleting] = useState(false);
  const mayEdit = useSession().permissions.includes("schedules.edit");
  const detail =
    saved && saved.forecast.revision > (loaded.data?.detail.forecast.revision ?? 0) ? saved : loaded.data?.detail;
  const forecast = detail?.forecast;
  const list = withSearch("/workforce/forecasts", { unit: forecast?.businessUnit });
  const save = async (changes: ForecastChange[]) => {
    try {
      setSaved(
        await api.put("/forecasts/{id}/changes", {
          path: { id },
          body: { revision: forecast?.revision ?? 0, changes },
        }),
      );
    } catch (error) {
      if (!hasStatus(error, 409)) throw error;
      loaded.reload();
      throw new ApiError(409, { detail: t("conflict") });
    }
  };
  const actions = forecast && (
    <>
      <LinkButton external icon={exportIcon} to={`${basePath}/forecasts/${forecast.id}/export`}>
        {t("export")}
      </LinkButton>
      {mayEdit && <IconButton icon={deleteIcon} label={t("delete")} onClick={() => setDeleting(true)} />}
    </>
  );
  const title = forecast
    ? [formatWeek(forecast.start, forecast.weeks), forecast.description].filter(Boolean).join(" · ")
    : t("forecast");
  return (
    <Page title={title} parent={{ label: t("forecasts"), to: list }} actions={actions}>
      {forecast && <NextStep unit={forecast.businessUnit} />}
      <WhenLoaded result={loaded}>
        {({ groups }) => detail && <ForecastView detail={detail} groups={groups} onSave={mayEdit ? save : undefined} />}
      </WhenLoaded>
      {isDeleting && (
        <ConfirmDialog
          title={t("deleteTitle")}
          description={t("deleteAbout")}
          confirmLabel={t("delete")}
          danger
          onConfirm={() => api.delete("/forecasts/{id}", { path: { id } }).then(() => navigate(list))}
          onClose={() => setDeleting(false)}
        />
      )}
    </Page>
  );
}
