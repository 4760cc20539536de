import icon from "icons/lightbulb.svg";
import { useState } from "react";
import { api, useLoad } from "../../../../shared/api";
import type { TopicProposal } from "../../../../shared/api/generated";
import { Badge, Button, Dialog, EmptyState, toastError, WhenLoaded } from "../../../../shared/ui";
import { useAdoption } from "./adoption";
import { useScope } from "./scope";
import { t } from "./texts";
import "./topics.css";

/** The miner's proposals, each of which becomes a topic with one click. */
export function ProposalsDialog({ onClose }: { onClose: () => void }) {
  const { adopt, programField, known } = useAdoption();
  const { criteria, scopeFields } = useScope();
  const mined = useLoad((signal) => api.post("/topic-proposals", { body: { criteria }, signal }), [criteria]);
  const [adopted, setAdopted] = useState<string[]>([]);
  const [pending, setPending] = useState<string>();
  const take = async ({ name, phrases }: TopicProposal) => {
    setPending(name);
    await adopt([{ name, phrases, speaker: "customer" }]).then(() => setAdopted([...adopted, name]), toastError);
    setPending(undefined);
  };
  const entry = (proposal: TopicProposal) => {
    const { name, phrases, interactions, examples } = proposal;
    return (
      <li key={name}>
        <div className="row">
          <strong>{name}</strong>
          <span className="muted">{t("interactions", { count: interactions })}</span>
          {adopted.includes(name) ? (
            <Badge tone="success">{t("adopted")}</Badge>
          ) : (
            // Two at once would both change the program.
            <Button
              size="small"
              aria-label={t("adoptNamed", { name })}
              busy={pending === name}
              disabled={!known.data || (!!pending && pending !== name)}
              onClick={() => take(proposal)}
            >
              {t("adopt")}
            </Button>
          )}
        </div>
        <p>{phrases.join(" · ")}</p>
        {[...new Set(examples)].map((example) => (
          <q key={example} className="muted">
            {example}
          </q>
        ))}
      </li>
    );
  };
  return (
    <Dialog
      title={t("propose")}
      description={t("proposeAbout")}
      size="large"
      onClose={onClose}
      footer={<Button onClick={onClose}>{t("done")}</Button>}
    >
      <div className="stack">
        <div className="editing-row">
          {scopeFields}
          {programField}
        </div>
        <WhenLoaded result={mined}>
          {({ proposals, interactions }) =>
            proposals.length === 0 ? (
              <EmptyState icon={icon} title={t("noProposals")} description={t("noProposalsHint")} />
            ) : (
              <>
                <ul className="quality-proposals">{proposals.map(entry)}</ul>
                <p className="muted">{t("read", { count: interactions })}</p>
              </>
            )
          }
        </WhenLoaded>
      </div>
    </Dialog>
  );
}
