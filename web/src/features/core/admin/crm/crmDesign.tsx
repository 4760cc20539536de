import { lazy, Suspense } from "react";
import type { Design } from "../kinds/design";
import type { DocumentForm } from "../kinds/documentForm";
import { type Vendor, vendorNames } from "./vendorNames";

const LazyPreface = lazy(async () => ({ default: (await import("./ConnectorPreface")).ConnectorPreface }));

function Preface({ form }: { form: DocumentForm }) {
  return (
    <Suspense>
      <LazyPreface form={form} />
    </Suspense>
  );
}

const rare = [
  "scriptUrl",
  "desktop",
  "wrapUpWaitSeconds",
  "findByPhone",
  "findByEmail",
  "findEntry",
  "createEntry",
  "updateEntry",
  "findAgent",
  "setStatus",
];

export const crmDesign: Design = {
  hints: { vendor: { labels: vendorNames }, ...Object.fromEntries(rare.map((name) => [name, { isRare: true }])) },
  columns: () => [{ header: "CRM", cell: ({ vendor }) => vendorNames[vendor as Vendor] }],
  Preface,
};
