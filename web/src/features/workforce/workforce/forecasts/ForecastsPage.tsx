import forecastIcon from "icons/graph-up.svg";
import addIcon from "icons/plus-lg.svg";
import importIcon from "icons/upload.svg";
import { useState } from "react";
import { api, useSession } from "../../../../shared/api";
import type { BusinessUnit, Forecast } from "../../../../shared/api/generated";
import { matchPath, usePath } from "../../../../shared/router";
import { formatDateTime, formatWeek } from "../../../../shared/text";
import { Button, type Column, EmptyState, numberColumn, Pages, Table } from "../../../../shared/ui";
import { UnitPage } from "../unit";
import { ForecastPage } from "./ForecastPage";
import { ImportHistoryDialog } from "./imports";
import { NewForecastDialog } from "./NewForecastDialog";
import { t } from "./texts";
import "./forecasts.css";

export function ForecastsPage() {
  const id = matchPath("/workforce/forecasts/{id}", usePath())?.id;
  return id ? (
    <ForecastPage key={id} id={id} />
  ) : (
    <UnitPage title={t("forecasts")}>{(unit) => <List unit={unit} />}</UnitPage>
  );
}

function List({ unit }: { unit: BusinessUnit }) {
  const [dialog, setDialog] = useState<"new" | "history">();
  const close = () => setDialog(undefined);
  const columns: Column<Omit<Forecast, "id">>[] = [
    { header: t("weeks"), cell: ({ start, weeks }) => formatWeek(start, weeks) },
    { header: t("description"), cell: ({ description }) => description || "–" },
    { header: t("method"), cell: ({ method }) => t(`method.${method}`), secondary: true },
    {
      header: t("created"),
      cell: ({ createdAt, author }) =>
        t("createdBy", { time: formatDateTime(createdAt, unit.timeZone ?? undefined), author }),
      secondary: true,
      wide: true,
    },
    {
      ...numberColumn<Omit<Forecast, "id">>(t("changes"), ({ changes }) => changes.length),
      sortBy: undefined,
      secondary: true,
    },
  ];
  return (
    <>
      {useSession().permissions.includes("schedules.edit") && (
        <div className="workforce-forecast-actions row">
          <Button variant="primary" icon={addIcon} onClick={() => setDialog("new")}>
            {t("newForecast")}
          </Button>
          <Button icon={importIcon} onClick={() => setDialog("history")}>
            {t("importHistory")}
          </Button>
        </div>
      )}
      <Pages<Forecast>
        scope={unit.id}
        read={(cursor, signal) => api.get("/forecasts", { query: { businessUnit: unit.id, cursor }, signal })}
        empty={<EmptyState icon={forecastIcon} title={t("empty")} description={t("emptyAbout")} />}
      >
        {(forecasts) => (
          <Table
            label={t("forecasts")}
            columns={columns}
            rows={forecasts.map((each) => ({ ...each, id: String(each.id) }))}
            link={({ id }) => `/workforce/forecasts/${id}`}
          />
        )}
      </Pages>
      {dialog === "new" && <NewForecastDialog unit={unit} onClose={close} />}
      {dialog === "history" && <ImportHistoryDialog unit={unit.id} onClose={close} />}
    </>
  );
}
