import type { TrackingSite } from "../../../shared/api/generated";
import { Section, Snippet } from "../../../shared/ui";
import { t } from "./texts";

export function ScriptTag({ id, requireConsent }: Pick<TrackingSite, "id" | "requireConsent">) {
  const tag = `<script src="${location.origin}/tracking.js" data-site="${id}" async></script>`;
  return (
    <Section title={t("install")} description={t("installAbout")}>
      <Snippet code={tag} copy={t("copy")} copied={t("copied")}>
        {requireConsent && <span className="muted">{t("consentNote")}</span>}
      </Snippet>
    </Section>
  );
}
