import type { Design, FormSection } from "../kinds/design";
import { Health } from "./Health";
import { MapRows } from "./MapRows";
import { RequestLog } from "./RequestLog";
import { t } from "./texts";
import "./caseSystems.css";

const maps = ["queues", "agents", "presences"] as const;

const mapSections = maps.map(
  (field): FormSection => ({
    title: t(field),
    description: t(`${field}About`),
    tab: field,
    fields: [field],
    Content: ({ form }) => <MapRows form={form} field={field} />,
  }),
);

export const caseSystemDesign: Design = {
  needs: ["queues", "agents"],
  columns: () => [
    { header: t("callbackUrl"), cell: ({ callbackUrl }) => String(callbackUrl), wide: true, secondary: true },
    { header: t("queues"), cell: ({ queues }) => (queues as unknown[]).length, numeric: true },
    { header: t("agents"), cell: ({ agents }) => (agents as unknown[]).length, numeric: true },
  ],
  tabs: (["connection", ...maps] as const).map((id) => ({ id, label: t(id) })),
  sections: [
    {
      title: t("connection"),
      description: t("connectionAbout"),
      fields: ["name", "division", "client", "callbackUrl", "secret"],
    },
    { title: t("requests"), fields: ["worktype", "timeToLiveSeconds", "assignmentRetrySeconds"] },
    ...mapSections,
  ],
  Preface: ({ form }) =>
    form.stored ? (
      <>
        <Health form={form} />
        <RequestLog id={form.id} />
      </>
    ) : null,
};
