import missingIcon from "icons/slash-circle.svg";
import { useState } from "react";
import { api, hasStatus, usePolled, useSession } from "../../../../shared/api";
import type { WorkItem } from "../../../../shared/api/generated";
import { type Fact, Facts, HoldBanner } from "../../../../shared/conversation";
import { OriginButton } from "../../../../shared/history";
import { Link } from "../../../../shared/router";
import { textFields } from "../../../../shared/text";
import { Banner, EmptyState, LinkButton, Page, WhenLoaded } from "../../../../shared/ui";
import {
  CaptureTrail,
  CaseDrafts,
  CaseForm,
  CompleteDialog,
  Description,
  endText,
  History,
  type ItemProps,
  itemFacts,
  Links,
  Panel,
  readWorktype,
  Summary,
} from "../../../../shared/workitem";
import { ActionMenu } from "../actions/ActionMenu";
import type { ActionName } from "../actions/actions";
import { TakeButton } from "../actions/TakeButton";
import { useActions } from "../actions/useActions";
import { nameIn, useDirectory } from "../directory";
import { valueIn } from "../list/columns";
import { Polled, pollMs } from "../Polled";
import { desktopPath } from "../paths";
import { supervises } from "../rights";
import { t } from "../texts";
import { EditDialog } from "./EditDialog";
import { Notes } from "./Notes";

/** Returns null if the item does not exist or is not the user's to see. */
async function readItem(id: string, signal: AbortSignal) {
  try {
    const item = await api.get("/workitems/{id}", { path: { id }, signal });
    return { item, worktype: await readWorktype(item.worktype) };
  } catch (error) {
    if (hasStatus(error, 403, 404)) return null;
    throw error;
  }
}

/** One item. Its header leads back to `origin`, the page that the user came from with its filters. */
export function ItemPage({ id, origin }: { id: string; origin: string }) {
  const parent = { label: t("area"), to: origin };
  const session = useSession();
  const result = usePolled((signal) => readItem(id, signal), [id], pollMs);
  const [saved, setSaved] = useState<WorkItem>();
  if (!result.data) {
    return (
      <Page title={t("workItem")} parent={parent}>
        <WhenLoaded result={result}>
          {() => <EmptyState icon={missingIcon} title={t("missing")} description={t("missingHint")} />}
        </WhenLoaded>
      </Page>
    );
  }
  const item = saved?.version && saved.version > (result.data.item.version ?? 0) ? saved : result.data.item;
  const canEdit = !!item.worktype && !item.endedAt && (supervises(session) || item.assignee === session.user.id);
  const props: ItemProps = { item, worktype: result.data.worktype, canEdit, onChange: setSaved };
  const complete = async (status?: string) => {
    await CaseDrafts.of(session.user.id).save(props);
    await api.post("/workitems/{id}/complete", { path: { id }, body: { status } }).finally(result.reload);
  };
  return (
    <Page
      title={item.name}
      parent={parent}
      actions={<Actions {...props} onComplete={complete} reload={result.reload} />}
    >
      {item.endedAt && (
        <Banner tone="neutral" flush>
          {endText(item)}
        </Banner>
      )}
      <HoldBanner id={item.id} flush />
      <Polled result={result}>
        {() => (
          <div className="tasks-item">
            <div className="stack">
              <Summary {...props} onComplete={complete} />
              <Description item={item} />
              <OriginButton item={item} />
              <CaseForm {...props} />
              {props.item.source && <CaptureTrail item={props.item.id} />}
              <Links {...props} />
              <Notes id={id} />
              <History item={item} worktype={props.worktype} />
            </div>
            <Details {...props} />
          </div>
        )}
      </Polled>
    </Page>
  );
}

function actionsFor({ worktype, assignee, routingState, paused }: WorkItem): ActionName[] {
  const pause = paused || routingState === "held" ? "resume" : "pause";
  if (worktype) return ["assign", "priority", "move", "requeue", pause, "cancel"];
  return assignee ? ["requeue", pause, "cancel"] : ["assign", "priority", "requeue", "cancel"];
}

type ActionsProps = ItemProps & { onComplete: (status?: string) => Promise<void>; reload: () => void };

function Actions({ onComplete, reload, ...props }: ActionsProps) {
  const { item, canEdit } = props;
  const session = useSession();
  const [dialog, setDialog] = useState<"edit" | "complete">();
  const close = () => setDialog(undefined);
  const canAct = supervises(session) && !item.endedAt;
  const { commands, dialogs } = useActions(canAct ? actionsFor(item) : [], [item], reload);
  const edit = { id: "edit", label: t("edit"), run: () => setDialog("edit") };
  const complete = { id: "complete", label: t("action.complete"), run: () => setDialog("complete") };
  return (
    <>
      {canAct && <ActionMenu commands={[...(canEdit ? [edit] : []), ...commands, complete]} />}
      <TakeButton variant="primary" target={item} onRefused={reload} />
      {item.assignee === session.user.id && !item.endedAt && (
        <LinkButton to={desktopPath(item.id)}>{t("openInDesktop")}</LinkButton>
      )}
      {dialogs}
      {dialog === "edit" && <EditDialog {...props} onClose={close} />}
      {dialog === "complete" && <CompleteDialog {...props} onComplete={onComplete} onClose={close} />}
    </>
  );
}

function Details({ item, worktype }: ItemProps) {
  const directory = useDirectory();
  const seesCustomers = useSession().permissions.includes("customers.search");
  const [contact] = textFields(item.customer).values();
  const facts: Fact[] = [
    ...(["routingState", "assignee", "queue", "workbin"] as const).map(
      (id): Fact => [t(id), valueIn(item, id, directory)],
    ),
    [t("reservedFor"), nameIn(directory.assignee, item.reservedFor)],
    ...itemFacts(item, worktype),
    [
      t("customer"),
      seesCustomers && item.customerId ? (
        <Link key="customer" to={`/customers/${item.customerId}`}>
          {contact ?? t("customer")}
        </Link>
      ) : (
        contact
      ),
    ],
  ];
  return (
    <Panel title={t("details")}>
      <Facts facts={facts} />
    </Panel>
  );
}
