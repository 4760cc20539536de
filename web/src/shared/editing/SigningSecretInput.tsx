import { Button, Input } from "../ui";
import { t } from "./texts";

const secretBytes = 32;

/** A key in the form of Standard Webhooks. It is made here, because the server never returns a secret. */
export function SigningSecretInput({ value, onChange }: { value: string; onChange: (value: string) => void }) {
  const generate = () =>
    onChange(`whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(secretBytes))))}`);
  return (
    <div>
      <span className="row">
        <Input
          autoComplete="off"
          spellCheck={false}
          value={value}
          onChange={(event) => onChange(event.target.value)}
          onFocus={(event) => event.target.select()}
        />
        <Button onClick={generate}>{t("generate")}</Button>
      </span>
      {value && <p className="muted">{t("copySecret")}</p>}
    </div>
  );
}
