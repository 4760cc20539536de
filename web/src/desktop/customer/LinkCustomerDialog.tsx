import { useState } from "react";
import { api, errorMessage, useAction } from "../../api";
import { Avatar, Badge, Banner, Button, Dialog, Field, Form, Input, rejectFields, toast } from "../../ui";
import type { ConversationData } from "../model/conversationData";
import { customerQueries, labelOf, unverifiedEmail } from "../model/identity";
import { useDesktop } from "../state/context";
import { t } from "../texts";

type Match = Awaited<ReturnType<typeof findCustomers>>[number];

async function findCustomers(id: string, typed: string) {
  const pages = await Promise.all(
    customerQueries(typed).map((query) => api.get("/conversations/{id}/customer-matches", { path: { id }, query })),
  );
  return [...new Map(pages.flatMap(({ items }) => items).map((match) => [match.id, match])).values()];
}

/** Finds a customer by an exact identifier, and links an anonymous conversation to that customer. */
export function LinkCustomerDialog({ data, onClose }: { data: ConversationData; onClose: () => void }) {
  const desktop = useDesktop();
  const [typed, setTyped] = useState(unverifiedEmail(data) ?? "");
  const [matches, setMatches] = useState<Match[]>();
  const search = useAction(async () => {
    setMatches(undefined);
    rejectFields({ "/identifier": !typed.trim() && t("identifierMissing") });
    setMatches(await findCustomers(data.id, typed));
  });
  const link = useAction(async ({ id, name }: Match) => {
    await api.put("/conversations/{id}/customer", { path: { id: data.id }, body: { customer: id } });
    await desktop.reloadAfterChange(data.id);
    toast(t("linked", { name: name || t("unnamedCustomer") }));
    onClose();
  });
  return (
    <Dialog title={t("linkCustomer")} description={t("linkHint")} onClose={onClose}>
      <Form error={search.error} onSubmit={search.run}>
        <Field label={t("identifier")} hint={t("identifierHint")} error={search.fieldErrors["/identifier"]}>
          <div className="row">
            <Input
              value={typed}
              maxLength={255}
              autoComplete="off"
              onChange={(event) => setTyped(event.target.value)}
            />
            <Button type="submit" busy={search.busy}>
              {t("search")}
            </Button>
          </div>
        </Field>
        {matches?.length === 0 && <Banner tone="neutral">{t("noCustomer")}</Banner>}
        {matches?.map((match) => (
          <div key={match.id} className="customer-match">
            <Avatar name={match.name} />
            <div>
              <p className="row">
                <strong className="truncate">{match.name || t("unnamedCustomer")}</strong>
                {match.segment && <Badge tone="accent">{labelOf(match.segment)}</Badge>}
              </p>
              <p className="muted">{[...(match.emails ?? []), ...(match.phones ?? [])].join(" · ")}</p>
            </div>
            <Button variant="primary" busy={link.busy} onClick={() => link.run(match)}>
              {t("link")}
            </Button>
          </div>
        ))}
        {link.error !== undefined && <Banner tone="danger">{errorMessage(link.error)}</Banner>}
      </Form>
    </Dialog>
  );
}
