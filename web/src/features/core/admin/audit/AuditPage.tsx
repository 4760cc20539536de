import { useSession } from "../../../../shared/api";
import { navigate, useQueryParameter } from "../../../../shared/router";
import { useDebounced } from "../../../../shared/state";
import { Field, Input, Page, SearchInput, Select, Tabs } from "../../../../shared/ui";
import type { Kind } from "../kinds/kind";
import { adminPath } from "../paths";
import { ChangeList } from "./ChangeList";
import { kindNames, type Source, sources } from "./changes";
import { SearchList } from "./SearchList";
import { t } from "./texts";
import "./AuditPage.css";

/** Who changed the routing configuration, the users and applications, or the cluster, and who searched conversations. */
export function AuditPage({ kinds }: { kinds: readonly Kind[] }) {
  const [named, setSource] = useQueryParameter("source");
  const [search, setSearch] = useQueryParameter("q");
  const [kind, setKind] = useQueryParameter("kind");
  const [id, setId] = useQueryParameter("id");
  const [who, setWho] = useQueryParameter("who");
  const [from, setFrom] = useQueryParameter("from");
  const [to, setTo] = useQueryParameter("to");
  const { permissions } = useSession();
  const tabs: (Source | "searches")[] = permissions.includes("audit.read") ? [...sources] : [];
  if (permissions.includes("conversations.searchAudit")) tabs.push("searches");
  const source = tabs.find((each) => each === named) ?? tabs[0] ?? sources[0];
  const names = source === "searches" ? undefined : kindNames(source, kinds);
  const filters = {
    q: useDebounced(search.trim()),
    kind,
    id: useDebounced(id.trim()),
    who: useDebounced(who.trim()),
    from,
    to,
  };
  const select = (next: Source | "searches") => {
    setKind("");
    setSource(next);
  };
  return (
    <Page
      title={t("title")}
      actions={
        names && <SearchInput label={t("search")} value={search} onChange={(event) => setSearch(event.target.value)} />
      }
    >
      <div className="audit">
        <Tabs
          label={t("title")}
          tabs={tabs.map((each) => ({ id: each, label: t(`source.${each}`) }))}
          selected={source}
          onSelect={select}
        >
          <div className="audit-filters">
            {names && (
              <Field label={t("kind")}>
                <Select value={kind} onChange={(event) => setKind(event.target.value)}>
                  <option value="">{t("allKinds")}</option>
                  {[...names].map(([value, name]) => (
                    <option key={value} value={value}>
                      {name}
                    </option>
                  ))}
                </Select>
              </Field>
            )}
            <Field label={t(names ? "id" : "conversation")}>
              <Input value={id} maxLength={64} onChange={(event) => setId(event.target.value)} />
            </Field>
            <Field label={t("who")}>
              <Input value={who} maxLength={255} onChange={(event) => setWho(event.target.value)} />
            </Field>
            <Field label={t("from")}>
              <Input type="date" value={from} onChange={(event) => setFrom(event.target.value)} />
            </Field>
            <Field label={t("to")}>
              <Input type="date" value={to} onChange={(event) => setTo(event.target.value)} />
            </Field>
          </div>
          {source === "searches" || !names ? (
            <SearchList filters={filters} />
          ) : (
            <ChangeList
              key={JSON.stringify([source, filters])}
              source={source}
              filters={filters}
              kinds={names}
              onClearFilters={() => navigate(`${adminPath("audit")}?source=${source}`, { replace: true })}
            />
          )}
        </Tabs>
      </div>
    </Page>
  );
}
