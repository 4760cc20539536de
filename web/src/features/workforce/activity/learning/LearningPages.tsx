import { matchPath, usePath } from "../../../../shared/router";
import { Page } from "../../../../shared/ui";
import { Card } from "../parts";
import { learningPath } from "../paths";
import { t as names } from "../texts";
import { LessonPage } from "./LessonPage";
import { OwnAssignments } from "./OwnAssignments";
import { t } from "./texts";

export function LearningPages() {
  const id = matchPath(`${learningPath}/{id}`, usePath())?.id;
  if (id) return <LessonPage key={id} id={id} />;
  return (
    <Page title={names("learning")}>
      <div className="activity-page activity-narrow stack">
        <Card title={t("toDo")}>
          <OwnAssignments isOpen />
        </Card>
        <Card title={t("completed")}>
          <OwnAssignments isOpen={false} />
        </Card>
      </div>
    </Page>
  );
}
