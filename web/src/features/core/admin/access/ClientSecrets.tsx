import plusIcon from "icons/plus-lg.svg";
import { useState } from "react";
import { api, errorMessage, serverNow, useAction, useLoad } from "../../../../shared/api";
import type { ClientSecret } from "../../../../shared/api/generated";
import { formatDate, formatRelative } from "../../../../shared/text";
import {
  Badge,
  Banner,
  Button,
  type Column,
  ConfirmDialog,
  Dialog,
  Field,
  Section,
  Select,
  Table,
  WhenLoaded,
} from "../../../../shared/ui";
import { Copyable, CopyableUrl } from "./Copyable";
import { t } from "./texts";

const lifetimesInDays = [30, 90, 365];

/** An API client's addresses and secrets. */
export function ClientSecrets({ id, provisions }: { id: string; provisions: boolean }) {
  const secrets = useLoad((signal) => api.get("/oauth-clients/{id}/secrets", { path: { id }, signal }), [id]);
  const [isCreating, setCreating] = useState(false);
  const [revoking, setRevoking] = useState<ClientSecret>();
  const revoke = (secretId: string) =>
    api.delete("/oauth-clients/{id}/secrets/{secretId}", { path: { id, secretId } }).then(secrets.reload);
  const columns: Column<ClientSecret>[] = [
    { header: t("secret"), cell: ({ hint }) => <code>…{hint}</code> },
    { header: t("created"), secondary: true, cell: ({ createdAt }) => formatDate(createdAt) },
    { header: t("expires"), secondary: true, cell: expiry },
    { header: t("lastUsed"), cell: ({ usedAt }) => (usedAt ? formatRelative(usedAt, serverNow()) : t("never")) },
    {
      header: t("action"),
      cell: (secret) => (
        <Button size="small" onClick={() => setRevoking(secret)}>
          {t("revoke")}
        </Button>
      ),
    },
  ];
  return (
    <Section title={t("credentials")} description={t("credentialsDescription")}>
      <Copyable label={t("clientId")} value={id} />
      <CopyableUrl label={t("tokenUrl")} path="/oauth/token" />
      {provisions && <CopyableUrl label={t("scimUrl")} path="/scim/v2" />}
      <WhenLoaded result={secrets}>
        {({ items }) =>
          items.length > 0 ? (
            <Table label={t("secrets")} columns={columns} rows={items} />
          ) : (
            <Banner>{t("noSecrets")}</Banner>
          )
        }
      </WhenLoaded>
      <div className="row">
        <Button icon={plusIcon} onClick={() => setCreating(true)}>
          {t("newSecret")}
        </Button>
      </div>
      {isCreating && <NewSecretDialog id={id} onCreated={secrets.reload} onClose={() => setCreating(false)} />}
      {revoking && (
        <ConfirmDialog
          title={t("revokeTitle", { hint: revoking.hint })}
          description={t("revokeDescription")}
          confirmLabel={t("revoke")}
          danger
          onConfirm={() => revoke(revoking.id)}
          onClose={() => setRevoking(undefined)}
        />
      )}
    </Section>
  );
}

function expiry({ expiresAt }: ClientSecret) {
  if (!expiresAt) return t("never");
  return Date.parse(expiresAt) < serverNow() ? <Badge tone="danger">{t("expired")}</Badge> : formatDate(expiresAt);
}

function NewSecretDialog({ id, onCreated, onClose }: { id: string; onCreated: () => void; onClose: () => void }) {
  const [days, setDays] = useState("");
  const [secret, setSecret] = useState<string | null>();
  const create = useAction(async () => {
    const body = { expiresInDays: Number(days) || undefined };
    setSecret((await api.post("/oauth-clients/{id}/secrets", { path: { id }, body })).secret);
    onCreated();
  });
  // The second click of a double click must not dismiss the secret.
  const footer = (
    <Button
      variant="primary"
      busy={create.busy}
      onClick={({ detail }) => (secret ? detail < 2 && onClose() : create.run())}
    >
      {t(secret ? "done" : "createSecret")}
    </Button>
  );
  return (
    <Dialog title={t("newSecret")} footer={footer} onClose={onClose}>
      <div className="stack">
        {create.error !== undefined && <Banner tone="danger">{errorMessage(create.error)}</Banner>}
        {secret && <Banner tone="warning">{t("shownOnce")}</Banner>}
        {secret ? (
          <Copyable label={t("secret")} value={secret} />
        ) : (
          <Field label={t("expires")}>
            <Select value={days} onChange={(event) => setDays(event.target.value)}>
              <option value="">{t("never")}</option>
              {lifetimesInDays.map((each) => (
                <option key={each} value={each}>
                  {t("afterDays", { days: each })}
                </option>
              ))}
            </Select>
          </Field>
        )}
      </div>
    </Dialog>
  );
}
