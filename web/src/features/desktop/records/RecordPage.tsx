import refreshIcon from "icons/arrow-clockwise.svg";
import { useEffect } from "react";
import { events, useSession } from "../../../shared/api";
import { DesktopLink, RecordBody, RecordFacts, recordsPath, titleOfRecord, useRecord } from "../../../shared/history";
import { ConversationLabels } from "../../../shared/labels";
import { matchPath, usePath } from "../../../shared/router";
import { NotFoundPage } from "../../../shared/shell";
import { Badge, IconButton, Page, Section } from "../../../shared/ui";
import { t } from "./texts";
import "./RecordPage.css";

/** One conversation or work item, for a user who reads it without working on it. */
export function RecordPage() {
  const id = matchPath(`${recordsPath}/{id}`, usePath())?.id;
  return id ? <Record key={id} id={id} /> : <NotFoundPage />;
}

function Record({ id }: { id: string }) {
  const record = useRecord(id);
  const { data, reload } = record;
  // A new alert can be a colleague's reply, or the mention that gives access.
  useEffect(() => events.subscribe(({ type }) => type === "alerts" && reload()), [reload]);
  const { user, clusterRoles } = useSession();
  const mayLabel =
    clusterRoles.some((role) => role === "admin" || role === "supervisor") ||
    !!data?.conversation.segments.some(({ agent, connectedAt }) => agent === user.id && connectedAt);
  const actions = data && (
    <>
      <Badge>{t("readOnly")}</Badge>
      <IconButton icon={refreshIcon} label={t("refresh")} onClick={reload} />
      <DesktopLink conversation={data.conversation} />
    </>
  );
  return (
    <Page title={data ? titleOfRecord(data) : t("conversation")} actions={actions}>
      <div className="record-page">
        <div>
          <RecordBody record={record} withNoteForm />
        </div>
        {data && (
          <Section title={t("details")}>
            <RecordFacts data={data} />
            <ConversationLabels conversation={data.conversation} isEditable={mayLabel} />
          </Section>
        )}
      </div>
    </Page>
  );
}
