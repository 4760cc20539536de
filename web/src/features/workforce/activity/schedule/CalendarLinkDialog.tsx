import { useState } from "react";
import { api, errorMessage, useAction } from "../../../../shared/api";
import { Banner, Button, Dialog, Field, Input, LinkButton, toast, toastError } from "../../../../shared/ui";
import { t } from "./texts";

interface Props {
  hasLink: boolean;
  onChange: () => void;
  onClose: () => void;
}

export function CalendarLinkDialog({ hasLink, onChange, onClose }: Props) {
  const [url, setUrl] = useState<string>();
  const create = useAction(async () => {
    setUrl((await api.post("/my-schedule/calendar-link")).url);
    onChange();
  });
  const stop = useAction(async () => {
    await api.delete("/my-schedule/calendar-link");
    toast(t("linkStopped"));
    onChange();
    onClose();
  });
  const copy = async (text: string) => {
    await navigator.clipboard.writeText(text);
    toast(t("copied"));
  };
  const error = create.error ?? stop.error;
  const footer = url ? (
    <>
      <LinkButton to={url.replace(/^https?:/, "webcal:")} external>
        {t("subscribe")}
      </LinkButton>
      <Button variant="primary" onClick={() => copy(url).catch(toastError)}>
        {t("copy")}
      </Button>
    </>
  ) : (
    <>
      {hasLink && (
        <Button busy={stop.busy} onClick={() => stop.run()}>
          {t("stopLink")}
        </Button>
      )}
      <Button variant="primary" busy={create.busy} onClick={() => create.run()}>
        {t(hasLink ? "replaceLink" : "createLink")}
      </Button>
    </>
  );
  return (
    <Dialog title={t("calendar")} description={t("calendarHint")} footer={footer} onClose={onClose}>
      {error !== undefined && <Banner tone="danger">{errorMessage(error)}</Banner>}
      {url ? (
        <Field label={t("address")} hint={t("addressHint")}>
          <Input readOnly value={url} onFocus={({ target }) => target.select()} />
        </Field>
      ) : (
        hasLink && <p>{t("hasLink")}</p>
      )}
    </Dialog>
  );
}
