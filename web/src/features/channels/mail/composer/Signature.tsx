import penIcon from "icons/pen.svg";
import { useState } from "react";
import { createPortal } from "react-dom";
import { api, useLoad } from "../../../../shared/api";
import type { MailSignature } from "../../../../shared/api/generated";
import type { ChannelComposerProps } from "../../../../shared/channels";
import { htmlOfText, SignatureEditor } from "../../../../shared/richtext";
import { Button, FieldGroup, FormDialog, WhenLoaded } from "../../../../shared/ui";
import { t } from "../texts";
import { signatureVersion, useMailDefaults } from "../useMail";

/** The signature that the mail will have, in one line. */
export function Signature(props: ChannelComposerProps) {
  const signature = useMailDefaults(props).data?.signature ?? "";
  const [isEditing, setEditing] = useState(false);
  return (
    <div className="mail-signature">
      <Button size="small" variant="ghost" icon={penIcon} onClick={() => setEditing(true)}>
        {t("signature")}
      </Button>
      <span className="truncate" title={signature}>
        {signature.replace(/\n+/g, " · ")}
      </span>
      {isEditing && createPortal(<SignatureDialog onClose={() => setEditing(false)} />, document.body)}
    </div>
  );
}

function SignatureDialog({ onClose }: { onClose: () => void }) {
  const stored = useLoad((signal) => api.get("/mail-signature", { signal }), []);
  const [edited, setEdited] = useState<MailSignature>();
  const { text, html } = edited ?? stored.data ?? { text: "" };
  const save = async () => {
    await api.put("/mail-signature", { body: html && html !== htmlOfText(text) ? { text: "", html } : { text } });
    signatureVersion.set(signatureVersion.get() + 1);
  };
  return (
    <FormDialog
      title={t("mySignature")}
      submitLabel={t("save")}
      disabled={!stored.data}
      onSubmit={save}
      onClose={onClose}
    >
      {(errors) => (
        <WhenLoaded result={stored}>
          {() => (
            <FieldGroup label={t("signature")} hint={t("signatureHint")} error={errors["/html"] ?? errors["/text"]}>
              <SignatureEditor
                label={t("signature")}
                html={html ?? htmlOfText(text)}
                onChange={setEdited}
                takesFocus={() => true}
              />
            </FieldGroup>
          )}
        </WhenLoaded>
      )}
    </FormDialog>
  );
}
