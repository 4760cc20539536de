import settingsIcon from "icons/gear.svg";
import { useState } from "react";
import { api, ownDivisions, serverNow, useLoad, useSession } from "../../../../shared/api";
import type { GamificationSettings } from "../../../../shared/api/generated";
import { useFields } from "../../../../shared/state";
import { formatDay } from "../../../../shared/text";
import {
  Banner,
  Button,
  calendarDay,
  Field,
  FormDialog,
  Input,
  localTimeZone,
  Switch,
  toast,
} from "../../../../shared/ui";
import { t } from "./texts";

/** The organization's switch. It warns while no points are given, and lets an administrator of all divisions change it. */
export function SettingsBanner() {
  const session = useSession();
  const [isOpen, setOpen] = useState(false);
  const { data: settings, reload } = useLoad((signal) => api.get("/gamification", { signal }), []);
  if (!settings) return null;
  const mayChange = session.permissions.includes("performance.manage") && !ownDivisions(session);
  const { active, startDate } = settings;
  const isPending = startDate && startDate > calendarDay(serverNow(), localTimeZone);
  if (active && !isPending && !mayChange) return null;
  const button = mayChange && (
    <Button size="small" icon={settingsIcon} onClick={() => setOpen(true)}>
      {t("settings")}
    </Button>
  );
  return (
    <>
      <Banner tone={active ? "neutral" : "warning"} action={button} flush>
        {!active ? t("switchedOff") : isPending ? t("startsOn", { date: formatDay(startDate) }) : t("switchedOn")}
      </Banner>
      {isOpen && <SettingsDialog initial={settings} onSaved={reload} onClose={() => setOpen(false)} />}
    </>
  );
}

interface Props {
  initial: GamificationSettings;
  onSaved: () => void;
  onClose: () => void;
}

function SettingsDialog({ initial, onSaved, onClose }: Props) {
  const { values, set, bind } = useFields({ active: initial.active, startDate: initial.startDate ?? "" });
  const save = async () => {
    await api.put("/gamification", { body: { active: values.active, startDate: values.startDate || undefined } });
    toast(t("saved"));
    onSaved();
  };
  return (
    <FormDialog
      title={t("settingsTitle")}
      description={t("settingsHint")}
      submitLabel={t("save")}
      onSubmit={save}
      onClose={onClose}
    >
      {(errors) => (
        <>
          <Switch
            label={t("active")}
            hint={t("activeHint")}
            checked={values.active}
            onChange={(on) => set("active", on)}
          />
          <Field label={t("startDate")} hint={t("startDateHint")} error={errors["/startDate"]} optional>
            <Input type="date" {...bind("startDate")} />
          </Field>
        </>
      )}
    </FormDialog>
  );
}
