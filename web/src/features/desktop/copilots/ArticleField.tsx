import chevronIcon from "icons/chevron-expand.svg";
import { useState } from "react";
import { api, useLoad } from "../../../shared/api";
import { useValue } from "../../../shared/editing";
import { useDebounced } from "../../../shared/state";
import { Button, FieldGroup, Icon, PickList, Popover, WhenLoaded } from "../../../shared/ui";
import { t } from "./texts";

const mostShown = 50;

/** Chooses an article by searching, because a knowledge base can have thousands. */
export function ArticleField({ at, base }: { at: string; base: string }) {
  const { value: article, error, readOnly, set } = useValue<string>(at);
  const chosen = useLoad(
    async (signal) =>
      article ? api.get("/knowledge-bases/{id}/articles/{article}", { path: { id: base, article }, signal }) : null,
    [base, article],
  );
  return (
    <FieldGroup label={t("article")} error={error}>
      <Popover
        label={t("article")}
        trigger={(attributes) => (
          <Button className="copilots-picker" disabled={readOnly || !base} {...attributes}>
            <span className="truncate">{chosen.data?.title ?? (article || t("choose"))}</span>
            <Icon icon={chevronIcon} />
          </Button>
        )}
      >
        {(close) => (
          <Articles
            base={base}
            onPick={(id) => {
              set(id);
              close();
            }}
          />
        )}
      </Popover>
    </FieldGroup>
  );
}

function Articles({ base, onPick }: { base: string; onPick: (id: string) => void }) {
  const [typed, setTyped] = useState("");
  const query = { q: useDebounced(typed.trim()), limit: mostShown };
  const found = useLoad(
    (signal) => api.get("/knowledge-bases/{id}/articles", { path: { id: base }, query, signal }),
    [query],
    { keepPrevious: true },
  );
  const items = (found.data?.items ?? []).map(({ id, title, publishedVersion }) => ({
    id,
    label: title,
    description: publishedVersion ? undefined : t("notPublished"),
  }));
  return (
    <PickList
      label={t("searchArticles")}
      query={typed}
      onQueryChange={setTyped}
      items={items}
      onPick={({ id }) => onPick(id)}
      empty={<WhenLoaded result={found}>{() => t("noArticles")}</WhenLoaded>}
    />
  );
}
