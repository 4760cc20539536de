import { useState } from "react";
import { api, useAction } from "../../../../shared/api";
import type { ProviderTest } from "../../../../shared/api/generated";
import { Banner, Button, Section, toastError } from "../../../../shared/ui";
import { CopyableUrl } from "./Copyable";
import { t } from "./texts";

/** An identity provider's redirect URI, and a test of its saved settings. */
export function ProviderSetup({ id, isSaved }: { id: string; isSaved: boolean }) {
  const [result, setResult] = useState<ProviderTest>();
  const test = useAction(() => {
    setResult(undefined);
    return api.post("/identity-providers/{id}/test", { path: { id } }).then(setResult, toastError);
  });
  return (
    <Section title={t("setupTitle")} description={t("setupDescription")}>
      <CopyableUrl label={t("redirectUri")} path={`/sso/${id || "ID"}/callback`} />
      {isSaved && (
        <div className="row">
          <Button busy={test.busy} onClick={() => test.run()}>
            {t("test")}
          </Button>
        </div>
      )}
      {result && <Banner tone={result.error ? "danger" : "success"}>{result.error ?? t("testPassed")}</Banner>}
    </Section>
  );
}
