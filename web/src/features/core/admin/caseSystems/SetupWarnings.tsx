import { useContext } from "react";
import { useAction, useLoad } from "../../../../shared/api";
import type { CaseSystem } from "../../../../shared/api/generated";
import { formatList } from "../../../../shared/text";
import { Banner, Button, toastError } from "../../../../shared/ui";
import { fieldEdit } from "../changes/edits";
import { useReview } from "../changes/useReview";
import { documentsOf, listOf, nameIn } from "../documents";
import type { DocumentForm } from "../kinds/documentForm";
import { KindsContext } from "../kinds/kind";
import { readSnapshot } from "../readDocuments";
import { t } from "./texts";

const onReject = { declineAction: "notResponding", declineReturn: "front" };
const listedNames = 5;

/** Names the queues and members whose configuration does not suit the case system, and fixes the queues. */
export function SetupWarnings({ form }: { form: DocumentForm }) {
  const kinds = useContext(KindsContext);
  const review = useReview();
  const system = form.stored as Partial<CaseSystem>;
  const loaded = useLoad((signal) => readSnapshot(kinds, ["queues", "members"], signal), [system.queues]);
  const snapshot = { ...form.snapshot, ...loaded.data };
  const queues = listOf(snapshot, "queues").filter(({ id }) =>
    system.queues?.some(({ queue, enabled }) => enabled && queue === id),
  );
  const wrong = queues
    .filter((queue) => queue.declineAction !== onReject.declineAction || queue.declineReturn !== onReject.declineReturn)
    .map(({ id }) => id);
  const members = queues.flatMap(({ id }) => documentsOf(snapshot, "members").get(id)?.items ?? []);
  const unmapped = new Set(members.map(({ agent }) => agent));
  for (const { agent } of system.agents ?? []) unmapped.delete(agent);

  const names = (kind: string, ids: string[]) => {
    const listed = ids.slice(0, listedNames).map((id) => nameIn(snapshot, kind, id));
    return formatList(
      ids.length > listedNames ? [...listed, t("others", { number: ids.length - listedNames })] : listed,
    );
  };
  const fix = useAction(() => {
    const edits = wrong.map((id) => fieldEdit("queues", id, () => onReject));
    return review.save(edits, t("queuesFixed")).then(loaded.reload, toastError);
  });
  const fixButton = kinds.some(({ id, canWrite }) => id === "queues" && canWrite) && (
    <Button size="small" busy={fix.busy} onClick={() => fix.run()}>
      {t("fixQueues")}
    </Button>
  );
  return (
    <>
      {wrong.length > 0 && (
        <Banner tone="warning" action={fixButton}>
          {t("wrongReject", { queues: names("queues", wrong) })}
        </Banner>
      )}
      {unmapped.size > 0 && (
        <Banner tone="neutral">{t("unmappedMembers", { agents: names("agents", [...unmapped]) })}</Banner>
      )}
      {review.dialog}
    </>
  );
}
