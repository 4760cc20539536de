import { useState } from "react";
import { api, useLoad } from "../../../../shared/api";
import { NameDialog, type Naming } from "../../../../shared/editing";
import { navigate } from "../../../../shared/router";
import { Banner, Field, Input, rejectFields, Select, WhenLoaded } from "../../../../shared/ui";
import { readTableFile, type TableFile, unsavedImports } from "../files";
import { pathOf, readVersion, schemas, tables, useRights, useSummaries } from "../kinds";
import { normalizeTable, type SchemaDocument, type Side, type TableDocument } from "../model";
import { t } from "../texts";
import { ColumnPlan, starterColumns } from "./ColumnPlan";

const sides: Side[] = ["inputs", "outputs"];
const maxListedErrors = 10;

/** Creates a table from chosen columns or from a file, together with its schema if that is new. */
export function NewTableDialog({ file, onClose }: { file?: TableFile; onClose: () => void }) {
  const { canMakeSchema, published, schema, chooseSchema, plan, setPlan, decision, setDecision, existing, submit } =
    useNewTable(file);
  return (
    <NameDialog
      title={t(file ? "importTitle" : "table.new")}
      submitLabel={t("create")}
      size="large"
      initial={file}
      onSubmit={submit}
      onClose={onClose}
    >
      {(errors) => (
        <>
          <Field label={t("schema")} hint={t("schemaHint")} error={errors["/schema"]}>
            <Select value={schema} onChange={({ target }) => chooseSchema(target.value)}>
              <option value="">{t(canMakeSchema ? (file ? "schemaFromFile" : "schemaFromColumns") : "choose")}</option>
              {published?.map(({ id, name }) => (
                <option key={id} value={id}>
                  {name}
                </option>
              ))}
            </Select>
          </Field>
          {file?.format === "dmn" && (
            <Field label={t("decision")} hint={t("decisionHint")} optional>
              <Input value={decision} onChange={(event) => setDecision(event.target.value)} />
            </Field>
          )}
          <OtherErrors errors={errors} file={file} />
          {!file && (schema || canMakeSchema) && (
            <WhenLoaded result={existing}>
              {(document) =>
                sides.map((side) => (
                  <ColumnPlan
                    key={side}
                    side={side}
                    plan={plan}
                    available={document?.attributes}
                    errors={errors}
                    onChange={setPlan}
                  />
                ))
              }
            </WhenLoaded>
          )}
        </>
      )}
    </NameDialog>
  );
}

/** A new schema gets the table's ID. It is removed if the table is refused, so that the user can try again. */
async function create(id: string, table: TableDocument, schema: SchemaDocument | undefined): Promise<void> {
  const path = { id };
  if (schema) await api.put("/rules-schemas/{id}", { path, body: schema, createOnly: true });
  try {
    if (schema) await api.post("/rules-schemas/{id}/publish", { path, body: {} });
    await api.put("/decision-tables/{id}", { path, body: table, createOnly: true });
  } catch (error) {
    if (schema) await Promise.allSettled([api.delete("/rules-schemas/{id}", { path })]);
    throw error;
  }
}

function useNewTable(file: TableFile | undefined) {
  // A CSV file has no types to make a schema from.
  const canMakeSchema = useRights(schemas).canEdit && file?.format !== "csv";
  const published = useSummaries(schemas).data?.filter(({ publishedVersion }) => publishedVersion);
  const [schema, setSchema] = useState("");
  const [plan, setPlan] = useState(starterColumns);
  const [decision, setDecision] = useState("");
  const existing = useLoad(
    async (signal) => (schema ? readVersion(schemas, schema, "latest", signal) : null),
    [schema],
  );

  const submit = async ({ id, ...details }: Naming) => {
    const columns = (side: Side) =>
      plan.flatMap((each) => (!file && each.side === side ? [{ attribute: each.attribute.name }] : []));
    const blank = normalizeTable({
      ...details,
      schema: schema || id,
      inputs: columns("inputs"),
      outputs: columns("outputs"),
      rows: [],
    });
    rejectFields({
      "/schema": !schema && !canMakeSchema && t("schemaMissing"),
      "/id": !schema && published?.some((each) => each.id === id) && t("schemaExists"),
      "/outputs": !file && blank.outputs.length === 0 && t("resultMissing"),
    });
    const imported = file && (await readTableFile(id, file, blank, decision.trim() || undefined));
    const attributes = imported?.inferredSchema?.attributes ?? plan.map(({ attribute }) => attribute);
    const table = imported?.document ?? blank;
    const hasBadRows = imported?.problems.some(({ pointer }) => pointer.startsWith("/rows/"));
    await create(id, hasBadRows ? { ...table, rows: [] } : table, schema ? undefined : { ...details, attributes });
    if (hasBadRows) unsavedImports.set(id, table);
    navigate(pathOf(tables, id));
  };
  const chooseSchema = (id: string) => {
    setSchema(id);
    setPlan(id ? [] : starterColumns);
  };
  return { canMakeSchema, published, schema, chooseSchema, plan, setPlan, decision, setDecision, existing, submit };
}

/** Shows the errors that belong to no field of the dialog. */
function OtherErrors({ errors, file }: { errors: Readonly<Record<string, string>>; file?: TableFile }) {
  return (
    <>
      {" "}
      {Object.entries(errors)
        .filter(([pointer]) => (file ? !/^\/(id|name|division|schema)$/.test(pointer) : pointer.endsWith("/attribute")))
        .slice(0, maxListedErrors)
        .map(([pointer, message]) => (
          <Banner key={pointer} tone="danger">
            {message}
          </Banner>
        ))}
    </>
  );
}
