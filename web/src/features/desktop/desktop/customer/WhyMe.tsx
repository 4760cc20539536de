import { api, useLoad } from "../../../../shared/api";
import { WhenLoaded } from "../../../../shared/ui";
import type { ConversationData } from "../model/conversationData";
import { explainReceipt } from "../model/receipt";
import { useDesktop } from "../state/context";
import { t } from "../texts";
import "./WhyMe.css";

/** The receipt of the agent's newest offer of this conversation, in plain sentences. */
export function WhyMe({ data: { id, names } }: { data: ConversationData }) {
  const { me } = useDesktop();
  const receipts = useLoad((signal) => api.get("/conversations/{id}/explanations", { path: { id }, signal }), [id]);
  return (
    <WhenLoaded result={receipts}>
      {({ items }) => {
        const receipt = items.filter(({ agent }) => agent === me).at(-1);
        if (!receipt) return <p className="muted">{t("noReceipt")}</p>;
        return (
          <ul className="why-me" aria-label={t("whyMe")}>
            {explainReceipt(receipt, names).map((sentence) => (
              <li key={sentence}>{sentence}</li>
            ))}
          </ul>
        );
      }}
    </WhenLoaded>
  );
}
