import type { ReactElement } from "react";
import { hasStatus, useLoad } from "../../../shared/api";
import { matchPath, usePath } from "../../../shared/router";
import { NotFoundPage } from "../../../shared/shell";
import { ErrorState, Page, Skeleton } from "../../../shared/ui";
import { type Kind, readStored, schemas, tables } from "./kinds";
import { DocumentList } from "./list/DocumentList";
import type { Details, Stored } from "./model";
import "./rules.css";
import { SchemaEditor } from "./schema/SchemaEditor";
import { TableEditor } from "./table/TableEditor";

export function RulesPage() {
  const path = usePath();
  const table = matchPath("/automation/tables/{id}", path);
  const schema = matchPath("/automation/schemas/{id}", path);
  if (table) return <DocumentPage key={path} kind={tables} id={table.id} Editor={TableEditor} />;
  if (schema) return <DocumentPage key={path} kind={schemas} id={schema.id} Editor={SchemaEditor} />;
  const kind = [tables, schemas].find((each) => matchPath(each.path, path));
  return kind ? <DocumentList kind={kind} /> : <NotFoundPage />;
}

interface DocumentPageProps<D extends Details> {
  kind: Kind<D>;
  id: string;
  Editor: (props: { stored: Stored<D> }) => ReactElement;
}

function DocumentPage<D extends Details>({ kind, id, Editor }: DocumentPageProps<D>) {
  const { data, error, reload } = useLoad((signal) => readStored(kind, id, signal), [id]);
  if (data) return <Editor stored={data} />;
  if (hasStatus(error, 404)) return <NotFoundPage />;
  return (
    <Page title={id} parent={{ label: kind.title, to: kind.path }}>
      {error ? <ErrorState error={error} onRetry={reload} /> : <Skeleton />}
    </Page>
  );
}
