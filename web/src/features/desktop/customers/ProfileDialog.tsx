import addIcon from "icons/plus-lg.svg";
import removeIcon from "icons/x-lg.svg";
import { useState } from "react";
import { ApiError, api, hasStatus, randomId, useLoad } from "../../../shared/api";
import type { CustomerInput } from "../../../shared/api/generated";
import { navigate } from "../../../shared/router";
import { useFields } from "../../../shared/state";
import { labelOf } from "../../../shared/text";
import {
  Button,
  Checkbox,
  Dialog,
  Field,
  FieldGroup,
  FormDialog,
  IconButton,
  Input,
  rejectFields,
  TextArea,
  toast,
  WhenLoaded,
} from "../../../shared/ui";
import { identifierKinds } from "./Profile";
import { statedConsents } from "./statedConsents";
import { t } from "./texts";

export function NewCustomerButton() {
  const [isOpen, setOpen] = useState(false);
  const create = async (body: CustomerInput) => {
    rejectFields({ "/name": !body.name && t("nameMissing") });
    // Only a dry run returns no customer.
    const created = await api.post("/customers", { body });
    if (created) navigate(`/customers/${created.id}`);
  };
  return (
    <>
      <Button icon={addIcon} onClick={() => setOpen(true)}>
        {t("newCustomer")}
      </Button>
      {isOpen && <ProfileDialog title={t("newCustomer")} stored={{}} onSave={create} onClose={() => setOpen(false)} />}
    </>
  );
}

interface EditDialogProps {
  id: string;
  /** The conversation through which an agent reaches the customer. */
  conversation?: string;
  onSaved: () => void;
  onClose: () => void;
}

/** Returns the fields that can be changed through a conversation. */
export function cardFields({ name, attributes, emails, phones, handles, externalIds }: CustomerInput) {
  return { name, attributes, emails, phones, handles, externalIds };
}

/** Edits one record without those merged into it, so that separating them gives each its own data back. */
export function EditDialog({ id, conversation, onSaved, onClose }: EditDialogProps) {
  const path = { id: conversation ?? id };
  const route = conversation ? "/conversations/{id}/customer" : "/customers/{id}";
  const record = useLoad((signal) => api.getVersioned(route, { path, query: { merged: "false" }, signal }), [id]);
  if (!record.data)
    return (
      <Dialog title={t("editTitle")} onClose={onClose}>
        <WhenLoaded result={record}>{() => null}</WhenLoaded>
      </Dialog>
    );
  const { data, etag } = record.data;
  const save = async (body: CustomerInput) => {
    try {
      if (route === "/customers/{id}") await api.patch(route, { path, body, ifMatch: etag });
      else await api.patch(route, { path, body: { ...cardFields(body), customer: data.id }, ifMatch: etag });
    } catch (error) {
      throw hasStatus(error, 412) ? new ApiError(412, { detail: t("changedMeanwhile") }) : error;
    }
    toast(t("saved"));
    onSaved();
  };
  return (
    <ProfileDialog
      title={t("editTitle")}
      description={data.merged ? t("editMergedHint") : undefined}
      stored={data}
      isForAgent={!!conversation}
      onSave={save}
      onClose={onClose}
    />
  );
}

interface ProfileDialogProps {
  title: string;
  description?: string;
  stored: CustomerInput;
  /** Leaves out the segment and the consents, which an agent cannot change. */
  isForAgent?: boolean;
  onSave: (body: CustomerInput) => Promise<void>;
  onClose: () => void;
}

const lines = (text: string) => [...new Set(text.split("\n").map((line) => line.trim()))].filter(Boolean);

function draftOf(stored: CustomerInput) {
  const text = (list?: string[] | null) => list?.join("\n") ?? "";
  return {
    name: stored.name ?? "",
    segment: stored.segment ?? "",
    emails: text(stored.emails),
    phones: text(stored.phones),
    externalIds: text(stored.externalIds),
    handles: text(stored.handles),
    attributes: Object.entries(stored.attributes ?? {}).map(([name, value]) => ({ key: randomId(), name, value })),
    consents: statedConsents(stored.consents).map(({ purpose, granted }) => ({ purpose, granted })),
  };
}
type Draft = ReturnType<typeof draftOf>;

function bodyOf(draft: Draft, stored: CustomerInput): CustomerInput {
  const [name, segment] = [draft.name.trim() || undefined, draft.segment.trim() || undefined];
  const rows = draft.attributes.filter((row) => row.name || row.value);
  const attributes = Object.fromEntries(rows.map((row) => [row.name.trim(), row.value]));
  rejectFields({
    "/name": !!stored.name && !name && t("cannotClear"),
    "/segment": !!stored.segment && !segment && t("cannotClear"),
    "/attributes": Object.keys(attributes).filter(Boolean).length < rows.length && t("attributeNames"),
  });
  // An unchanged consent must keep its time and source, which are its proof.
  const consents = draft.consents
    .filter(({ granted }, index) => granted !== statedConsents(stored.consents)[index]?.granted)
    .map((consent) => ({ ...consent, source: "customer page" }));
  return {
    name,
    segment,
    attributes,
    consents,
    ...Object.fromEntries(identifierKinds.map((kind) => [kind, lines(draft[kind])])),
  };
}

/** Returns the first error at or below a field, with the entry that caused it. */
function errorOf(errors: Readonly<Record<string, string>>, field: string, entries: string[] = []) {
  const [pointer, message] = Object.entries(errors).find(([each]) => each.startsWith(`/${field}`)) ?? [];
  const entry = entries[Number(pointer?.split("/")[2])];
  return entry && message ? t("entryError", { entry, message }) : message;
}

export function ProfileDialog({ stored, isForAgent, onSave, ...dialog }: ProfileDialogProps) {
  const { values, set, bind } = useFields(() => draftOf(stored));
  const setConsent = (purpose: string, granted: boolean) =>
    set(
      "consents",
      values.consents.map((each) => (each.purpose === purpose ? { purpose, granted } : each)),
    );
  return (
    <FormDialog submitLabel={t("save")} onSubmit={() => onSave(bodyOf(values, stored))} {...dialog}>
      {(errors) => (
        <>
          <div className="customers-fields">
            <div className={isForAgent ? "customers-wide" : undefined}>
              <Field label={t("name")} error={errors["/name"]}>
                <Input maxLength={500} {...bind("name")} />
              </Field>
            </div>
            {!isForAgent && (
              <Field label={t("segment")} error={errors["/segment"]}>
                <Input maxLength={64} {...bind("segment")} />
              </Field>
            )}
            {identifierKinds.map((kind) => (
              <Field key={kind} label={t(`field.${kind}`)} error={errorOf(errors, kind, lines(values[kind]))}>
                <TextArea
                  rows={2}
                  placeholder={t("onePerLine")}
                  value={values[kind]}
                  onChange={(event) => set(kind, event.target.value)}
                />
              </Field>
            ))}
          </div>
          <FieldGroup label={t("attributes")} error={errorOf(errors, "attributes")}>
            <AttributeRows rows={values.attributes} onChange={(rows) => set("attributes", rows)} />
          </FieldGroup>
          {values.consents.length > 0 && !isForAgent && (
            <FieldGroup label={t("consents")}>
              {values.consents.map(({ purpose, granted }) => (
                <Checkbox
                  key={purpose}
                  label={labelOf(purpose)}
                  checked={granted}
                  onChange={(checked) => setConsent(purpose, checked)}
                />
              ))}
            </FieldGroup>
          )}
        </>
      )}
    </FormDialog>
  );
}

function AttributeRows({
  rows,
  onChange,
}: {
  rows: Draft["attributes"];
  onChange: (rows: Draft["attributes"]) => void;
}) {
  return (
    <>
      {rows.map((row, index) => (
        <div key={row.key} className="row">
          {(["name", "value"] as const).map((part) => (
            <Input
              key={part}
              aria-label={t(`attribute.${part}`, { number: index + 1 })}
              value={row[part]}
              onChange={({ target }) =>
                onChange(rows.map((each) => (each === row ? { ...row, [part]: target.value } : each)))
              }
            />
          ))}
          <IconButton
            icon={removeIcon}
            label={t("removeAttribute", { number: index + 1 })}
            onClick={() => onChange(rows.filter((each) => each !== row))}
          />
        </div>
      ))}
      <div>
        <Button
          size="small"
          icon={addIcon}
          onClick={() => onChange([...rows, { key: randomId(), name: "", value: "" }])}
        >
          {t("addAttribute")}
        </Button>
      </div>
    </>
  );
}
