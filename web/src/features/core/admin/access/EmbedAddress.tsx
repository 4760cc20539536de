import { Section } from "../../../../shared/ui";
import { CopyableUrl } from "./Copyable";
import { t } from "./texts";

export function EmbedAddress({ id }: { id: string }) {
  return (
    <Section title={t("embedTitle")} description={t("embedAbout")}>
      <CopyableUrl label={t("embedAddress")} base="/embed/" path={id} />
    </Section>
  );
}
