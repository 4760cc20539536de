import { type KeyboardEvent, useState } from "react";
import { createPortal, flushSync } from "react-dom";
import { Button, Dialog, Field, Input } from "../ui";
import { linkAt, setLink } from "./commands";
import type { Editing } from "./Editing";
import { linkAddress } from "./markup";
import { t } from "./texts";
import { run } from "./typing";

/** It has no form, because the editor can itself be in one. */
export function LinkDialog({ editing }: { editing: Editing }) {
  const [present] = useState(() => linkAt(editing.view.state)?.href);
  const [entered, setEntered] = useState(present ?? "");
  const [isInvalid, setInvalid] = useState(false);
  const close = () => {
    flushSync(() => editing.isLinking.set(false));
    editing.focus();
  };
  const finish = (href: string | undefined) => {
    run(editing.view, setLink(href));
    close();
  };
  const apply = () => {
    const href = linkAddress(entered);
    if (href) finish(href);
    else setInvalid(true);
  };
  const applyOnEnter = (event: KeyboardEvent) => {
    if (event.key !== "Enter") return;
    event.preventDefault();
    apply();
  };
  const footer = (
    <>
      {present && <Button onClick={() => finish(undefined)}>{t("removeLink")}</Button>}
      <Button onClick={close}>{t("cancel")}</Button>
      <Button variant="primary" onClick={apply}>
        {t("applyLink")}
      </Button>
    </>
  );
  return createPortal(
    <Dialog title={t("link")} size="small" footer={footer} onClose={close}>
      <Field label={t("linkAddress")} hint={t("linkHint")} error={isInvalid ? t("linkInvalid") : undefined}>
        <Input
          inputMode="url"
          autoComplete="off"
          maxLength={2000}
          value={entered}
          onKeyDown={applyOnEnter}
          onChange={({ target }) => setEntered(target.value)}
        />
      </Field>
    </Dialog>,
    document.body,
  );
}
