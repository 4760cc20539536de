import { useId } from "react";
import { api, useLoad } from "../../../../shared/api";
import type { JourneyFilter, JourneyNode } from "../../../../shared/api/generated";
import { Button, Field, FieldGroup, Input } from "../../../../shared/ui";
import { t } from "../texts";
import { Card, ChoiceField } from "./controls";
import { limits, type PanelProps, patched, without } from "./draft";

const comparisons = ["is", "isNot", "contains", "atLeast", "atMost"] as const;

type FilterFieldsProps = Pick<PanelProps, "errorAt"> & {
  node: JourneyNode;
  onChange: (filters: JourneyFilter[]) => void;
};

export function FilterFields({ node, onChange, errorAt }: FilterFieldsProps) {
  const filters = node.filters ?? [];
  const recent = useLoad((signal) => api.get("/analysis-events/properties", { signal }), []);
  const properties = recent.data?.items.filter(({ type }) => type === node.eventType) ?? [];
  const card = (filter: JourneyFilter, index: number) => {
    const set = (fields: Partial<JourneyFilter>) => onChange(patched(filters, filter, fields));
    const header = (
      <>
        <Field label={t("property")} hideLabel error={errorAt(`/${index}/property`)}>
          <SuggestingInput
            placeholder={t("property")}
            suggestions={properties.map(({ name }) => name)}
            value={filter.property}
            onChange={(property) => set({ property })}
          />
        </Field>
        <ChoiceField
          label={t("comparison")}
          hideLabel
          options={comparisons}
          text={(option) => t(`comparison.${option}`)}
          value={filter.comparison ?? "is"}
          onChange={(comparison) => set({ comparison })}
        />
      </>
    );
    return (
      <Card
        key={index}
        header={header}
        removeLabel={t("removeFilter")}
        onRemove={() => onChange(without(filters, filter))}
      >
        <Field label={t("values")} hideLabel error={errorAt(`/${index}/values`)}>
          <SuggestingInput
            placeholder={t("valuesHint")}
            suggestions={properties.find(({ name }) => name === filter.property)?.values ?? []}
            value={filter.values.join(",")}
            onChange={(text) => set({ values: text.split(",") })}
          />
        </Field>
      </Card>
    );
  };
  return (
    <FieldGroup label={t("filters")} hint={filters.length === 0 ? t("filtersHint") : undefined}>
      {filters.map(card)}
      <Button
        size="small"
        disabled={filters.length >= limits.filters}
        onClick={() => onChange([...filters, { property: "", values: [] }])}
      >
        {t("addFilter")}
      </Button>
    </FieldGroup>
  );
}

interface SuggestingInputProps {
  placeholder: string;
  suggestions: string[];
  value: string;
  onChange: (value: string) => void;
}

function SuggestingInput({ suggestions, onChange, ...input }: SuggestingInputProps) {
  const id = useId();
  return (
    <>
      <Input list={id} autoComplete="off" onChange={(event) => onChange(event.target.value)} {...input} />
      <datalist id={id}>
        {suggestions.map((value) => (
          <option key={value} value={value} />
        ))}
      </datalist>
    </>
  );
}
