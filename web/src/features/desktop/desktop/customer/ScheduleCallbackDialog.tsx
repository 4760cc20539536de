import { ApiError, api, hasStatus } from "../../../../shared/api";
import { CallbackFields, useCallbackForm } from "../../../../shared/conversation";
import { useFields } from "../../../../shared/state";
import { formatDateTime, textFields } from "../../../../shared/text";
import { Checkbox, Field, FormDialog, Input, toast } from "../../../../shared/ui";
import type { ConversationData } from "../model/conversationData";
import { t } from "../texts";

export function ScheduleCallbackDialog({ data, onClose }: { data: ConversationData; onClose: () => void }) {
  const form = useCallbackForm(
    textFields(data.conversation?.customer).get("phone") ?? data.customer?.phones?.[0] ?? "",
  );
  const { values, set, bind } = useFields({ note: "", personal: false });
  const schedule = async () => {
    const body = { ...form.body(), personal: values.personal, note: values.note.trim() || undefined };
    try {
      const { callback, createdAt } = await api.post("/conversations/{id}/follow-up", { path: { id: data.id }, body });
      toast(t("callbackScheduled", { time: formatDateTime(callback?.scheduledAt ?? createdAt) }));
    } catch (error) {
      throw hasStatus(error, 422) && error.fieldErrors["/queue"]
        ? new ApiError(422, { detail: t("noCallbacks") })
        : error;
    }
  };
  return (
    <FormDialog
      title={t("scheduleCallback")}
      description={t("callbackHint")}
      submitLabel={t("schedule")}
      onSubmit={schedule}
      onClose={onClose}
    >
      {(errors) => (
        <>
          <CallbackFields form={form} errors={errors} />
          <Field label={t("callbackNote")} optional error={errors["/note"]}>
            <Input maxLength={250} {...bind("note")} />
          </Field>
          <Checkbox
            label={t("personalCallback")}
            hint={t("personalCallbackHint")}
            checked={values.personal}
            onChange={(checked) => set("personal", checked)}
          />
        </>
      )}
    </FormDialog>
  );
}
