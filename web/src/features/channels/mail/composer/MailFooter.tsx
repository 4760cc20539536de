import penIcon from "icons/pen.svg";
import { useState } from "react";
import { createPortal } from "react-dom";
import { api, useLoad } from "../../../../shared/api";
import type { ChannelComposerProps } from "../../../../shared/channels";
import { Button, Field, FormDialog, TextArea, WhenLoaded } from "../../../../shared/ui";
import { t } from "../texts";
import { signatureVersion, useMailDefaults } from "../useMail";
import { useServerDraft } from "./useServerDraft";

/** The signature that the mail will have, and the state of its draft. */
export function MailFooter(props: ChannelComposerProps) {
  const signature = useMailDefaults(props).data?.signature ?? "";
  const draftState = useServerDraft(props);
  const [isEditing, setEditing] = useState(false);
  return (
    <>
      <div className="mail-footer">
        <Button size="small" variant="ghost" icon={penIcon} onClick={() => setEditing(true)}>
          {t("signature")}
        </Button>
        <span className="truncate" title={signature}>
          {signature.replace(/\n+/g, " · ")}
        </span>
        {draftState && <span>{t(draftState)}</span>}
      </div>
      {isEditing && createPortal(<SignatureDialog onClose={() => setEditing(false)} />, document.body)}
    </>
  );
}

function SignatureDialog({ onClose }: { onClose: () => void }) {
  const stored = useLoad((signal) => api.get("/mail-signature", { signal }), []);
  const [typed, setTyped] = useState<string>();
  const text = typed ?? stored.data?.text ?? "";
  const save = async () => {
    await api.put("/mail-signature", { body: { text } });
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
            <Field label={t("signature")} hint={t("signatureHint")} error={errors["/text"]}>
              <TextArea autoFocus rows={5} value={text} onChange={({ target }) => setTyped(target.value)} />
            </Field>
          )}
        </WhenLoaded>
      )}
    </FormDialog>
  );
}
