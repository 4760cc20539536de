import { useSession } from "../../../../shared/api";
import { matchPath, usePath } from "../../../../shared/router";
import { NoAccessPage, NotFoundPage } from "../../../../shared/shell";
import { Page } from "../../../../shared/ui";
import { Card } from "../parts";
import { coachingPath } from "../paths";
import { t as names } from "../texts";
import { AppointmentPage } from "./AppointmentPage";
import { OwnAppointments } from "./Appointments";
import { CalendarPage } from "./CalendarPage";
import { ChangePage, NewAppointmentPage } from "./PlanPages";
import { t } from "./texts";
import "./coaching.css";

export function CoachingPages() {
  const path = usePath();
  const maySchedule = useSession().permissions.includes("coaching.schedule");
  const id = matchPath(`${coachingPath}/{id}`, path)?.id;
  const changed = matchPath(`${coachingPath}/{id}/change`, path)?.id;
  if ((id === "new" || changed) && !maySchedule) return <NoAccessPage />;
  if (id === "new") return <NewAppointmentPage />;
  if (changed) return <ChangePage key={changed} id={changed} />;
  if (id) return <AppointmentPage key={id} id={id} />;
  if (!matchPath(coachingPath, path)) return <NotFoundPage />;
  if (maySchedule) return <CalendarPage />;
  return (
    <Page title={names("coaching")}>
      <div className="activity-page activity-narrow stack">
        <Card title={t("upcoming")}>
          <OwnAppointments isOpen />
        </Card>
        <Card title={t("earlier")}>
          <OwnAppointments isOpen={false} />
        </Card>
      </div>
    </Page>
  );
}
