import { Page } from "../../../../shared/ui";
import { t } from "../texts";
import { Attempts } from "./Attempts";
import "../campaigns.css";

export function AttemptsPage() {
  return (
    <Page title={t("attempts")}>
      <Attempts />
    </Page>
  );
}
