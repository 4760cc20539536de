import editIcon from "icons/pencil.svg";
import missingIcon from "icons/person-x.svg";
import { useState } from "react";
import { api, hasStatus, useLoad } from "../../../shared/api";
import { customerName } from "../../../shared/conversation";
import { Redirect } from "../../../shared/router";
import { Button, EmptyState, LinkButton, Page, Section, WhenLoaded } from "../../../shared/ui";
import { CustomerJourney } from "./CustomerJourney";
import { CustomerNotes } from "./CustomerNotes";
import { MergedRecords } from "./MergedRecords";
import { Privacy } from "./Privacy";
import { Profile } from "./Profile";
import { EditDialog } from "./ProfileDialog";
import { useRights } from "./rights";
import { t } from "./texts";

export function CustomerPage({ id }: { id: string }) {
  const { canEdit, canErase, canAnnotate } = useRights();
  const [edited, setEdited] = useState<string>();
  const loaded = useLoad((signal) => api.get("/customers/{id}", { path: { id }, signal }), [id]);
  const { data, reload } = loaded;
  if (data?.mergedInto) return <Redirect to={`/customers/${data.mergedInto}`} />;
  return (
    <Page
      title={data ? customerName(data) : t("customer")}
      parent={{ label: t("area"), to: "/customers" }}
      actions={
        data &&
        canEdit && (
          <Button icon={editIcon} onClick={() => setEdited(id)}>
            {t("edit")}
          </Button>
        )
      }
    >
      {hasStatus(loaded.error, 404) ? (
        <EmptyState
          icon={missingIcon}
          title={t("missing")}
          description={t("missingHint")}
          action={<LinkButton to="/customers">{t("searchTitle")}</LinkButton>}
        />
      ) : (
        <WhenLoaded result={loaded}>
          {(customer) => (
            <div className="customers-detail">
              <div className="stack">
                <Profile customer={customer} />
                {canAnnotate && (
                  <Section title={t("notes")}>
                    <CustomerNotes key={customer.id} customer={customer.id} mayWrite />
                  </Section>
                )}
                <MergedRecords customer={customer} onEdit={setEdited} onChange={reload} />
                {canErase && <Privacy customer={customer} />}
              </div>
              <CustomerJourney customer={customer} />
            </div>
          )}
        </WhenLoaded>
      )}
      {edited && <EditDialog id={edited} onSaved={reload} onClose={() => setEdited(undefined)} />}
    </Page>
  );
}
