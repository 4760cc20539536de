import { api, useLoad } from "../../../../shared/api";
import { Section, WhenLoaded } from "../../../../shared/ui";
import { Copyable } from "../access/Copyable";
import type { Fields } from "../documents";
import { t } from "./texts";

/** The DNS record with a sending domain's public key. */
export function DomainRecord({ id, domain }: { id: string; domain: Fields }) {
  const record = useLoad((signal) => api.get("/sending-domains/{id}/record", { path: { id }, signal }), [id, domain]);
  return (
    <Section title={t("dnsRecord")} description={t("dnsRecordAbout")}>
      <WhenLoaded result={record}>
        {({ name, value }) => (
          <>
            <Copyable label={t("recordName")} value={name} />
            <Copyable label={t("recordValue")} value={value} />
          </>
        )}
      </WhenLoaded>
    </Section>
  );
}
