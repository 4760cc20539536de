import copyIcon from "icons/clipboard.svg";
import { useRef } from "react";
import { api, useLoad } from "../../../../shared/api";
import { copyContent, IconButton } from "../../../../shared/ui";
import { t } from "./texts";
import "./Copyable.css";

/** A value to paste into another system. */
export function Copyable({ label, value }: { label: string; value: string }) {
  const ref = useRef<HTMLElement>(null);
  return (
    <div className="admin-copyable row">
      <span className="muted">{label}</span>
      <code ref={ref}>{value}</code>
      <IconButton
        icon={copyIcon}
        label={t("copy", { label })}
        onClick={() => copyContent(ref.current, t("copied", { label }))}
      />
    </div>
  );
}

/** An address under the server's public URL, which can differ from this page's. */
export function CopyableUrl({ label, path, base = "/api/v1" }: { label: string; path: string; base?: string }) {
  const options = useLoad((signal) => api.get("/sign-in-options", { signal }), []);
  return <Copyable label={label} value={`${options.data?.publicUrl ?? location.origin}${base}${path}`} />;
}
