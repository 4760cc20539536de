import sharesIcon from "icons/people.svg";
import { useState } from "react";
import { useSession } from "../../../shared/api";
import {
  DesktopLink,
  RecordBody,
  RecordFacts,
  recordsPath,
  SharesDialog,
  titleOfRecord,
  useFollowedRecord,
} from "../../../shared/history";
import { ConversationLabels } from "../../../shared/labels";
import { matchPath, usePath } from "../../../shared/router";
import { NotFoundPage } from "../../../shared/shell";
import { Badge, Button, Page, Section } from "../../../shared/ui";
import { t } from "./texts";
import "./RecordPage.css";

/** One conversation or work item, for a user who reads it without working on it. */
export function RecordPage() {
  const id = matchPath(`${recordsPath}/{id}`, usePath())?.id;
  return id ? <Record key={id} id={id} /> : <NotFoundPage />;
}

function Record({ id }: { id: string }) {
  const record = useFollowedRecord(id);
  const { data } = record;
  const [showsShares, setShowsShares] = useState(false);
  const { user, clusterRoles, permissions } = useSession();
  const mayLabel =
    clusterRoles.some((role) => role === "admin" || role === "supervisor") ||
    !!data?.conversation.segments.some(({ agent, connectedAt }) => agent === user.id && connectedAt);
  const actions = data && (
    <>
      <Badge>{t("readOnly")}</Badge>
      {permissions.includes("conversations.share") && (
        <Button variant="ghost" icon={sharesIcon} onClick={() => setShowsShares(true)}>
          {t("sharedWith")}
        </Button>
      )}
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
      {data && showsShares && <SharesDialog id={id} onClose={() => setShowsShares(false)} />}
    </Page>
  );
}
