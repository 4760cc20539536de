import { api } from "../../../../shared/api";
import { FormDialog, toast } from "../../../../shared/ui";
import { useScope } from "./scope";
import { t } from "./texts";

export function ReanalysisDialog({ onClose }: { onClose: () => void }) {
  const { criteria, scopeFields } = useScope();
  const start = async () => {
    const { interactions } = await api.post("/quality-reanalyses", { body: { criteria } });
    toast(t("reanalysing", { count: interactions }));
  };
  return (
    <FormDialog
      title={t("reanalyseTitle")}
      description={t("reanalyseAbout")}
      submitLabel={t("reanalyse")}
      onSubmit={start}
      onClose={onClose}
    >
      {() => <div className="editing-row">{scopeFields}</div>}
    </FormDialog>
  );
}
