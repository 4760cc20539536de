import type { DoNotContactList } from "../../../../shared/api/generated";
import { type Editor, FlagField, type Listed, ReferenceField, TextField } from "../../../../shared/editing";
import { Checkbox, Field, Section, Select } from "../../../../shared/ui";
import { t } from "./texts";

export type ListDraft = Partial<DoNotContactList>;

const providers = ["none", "dncScrub", "action", "protocol"] as const;
type Provider = (typeof providers)[number];

function providerOf({ dncScrub, providerAction, providerUrl }: ListDraft): Provider {
  if (dncScrub) return "dncScrub";
  if (typeof providerAction === "string") return "action";
  return typeof providerUrl === "string" ? "protocol" : "none";
}

/** Returns the name of a list's provider, if it has one. */
export function providerName(list: ListDraft): string | undefined {
  if (list.dncScrub) return "DNCScrub";
  return list.providerAction ? t("actionNamed", { id: list.providerAction }) : list.providerUrl?.split("/")[2];
}

/** Chooses the service that a list asks, and shows its settings. */
export function ProviderFields({ editor, actions }: { editor: Editor<ListDraft>; actions?: Listed[] }) {
  const { document, stored, readOnly, set } = editor;
  const provider = providerOf(document);
  const isStored = provider === providerOf(stored);
  const choose = (next: Provider) => {
    const kept = next === providerOf(stored) ? stored : {};
    set("/dncScrub", next === "dncScrub" ? (kept.dncScrub ?? {}) : undefined);
    set("/providerAction", next === "action" ? (kept.providerAction ?? "") : undefined);
    set("/providerUrl", kept.providerUrl ?? (next === "protocol" ? "" : undefined));
    set("/providerToken", undefined);
  };
  // An emptied field stays in the document, so that the choice of provider stays too.
  const keep = (at: string) => (text: string) => text || set(at, "");
  const token = {
    at: "/providerToken",
    type: "password",
    placeholder: isStored ? t("tokenKept") : undefined,
  } as const;
  return (
    <Section title={t("provider")} description={t("providerAbout")}>
      <Field label={t("service")}>
        <Select value={provider} disabled={readOnly} onChange={({ target }) => choose(target.value as Provider)}>
          {providers.map((each) => (
            <option key={each} value={each}>
              {t(`service.${each}`)}
            </option>
          ))}
        </Select>
      </Field>
      {provider === "dncScrub" && (
        <>
          <TextField {...token} label={t("apiKey")} hint={t("apiKeyHint")} />
          <div className="editing-row">
            <TextField at="/dncScrub/project" label={t("project")} hint={t("projectHint")} optional code />
            <TextField at="/dncScrub/campaign" label={t("campaign")} hint={t("campaignHint")} optional code />
          </div>
          <FlagField at="/dncScrub/allowsWireless" label={t("allowsWireless")} hint={t("allowsWirelessHint")} />
          <FlagField at="/dncScrub/ignoresCallingHours" label={t("ignoresHours")} hint={t("ignoresHoursHint")} />
          <FlagField at="/dncScrub/allowsOtherCountries" label={t("otherCountries")} hint={t("otherCountriesHint")} />
        </>
      )}
      {provider === "action" && (
        <ReferenceField
          at="/providerAction"
          label={t("action")}
          hint={t("actionHint")}
          among={actions}
          onChange={keep("/providerAction")}
        />
      )}
      {provider === "protocol" && (
        <>
          <TextField at="/providerUrl" label={t("providerUrl")} onChange={keep("/providerUrl")} code />
          <TextField {...token} label={t("providerToken")} hint={t("tokenHint")} optional />
        </>
      )}
      {provider !== "none" && (
        <TextField
          at="/providerCacheMinutes"
          type="number"
          label={t("cache")}
          hint={t(provider === "protocol" ? "cacheHint.protocol" : "cacheHint")}
          optional
        />
      )}
    </Section>
  );
}

export function AgentFields({ editor: { document, readOnly, set } }: { editor: Editor<ListDraft> }) {
  const provider = providerOf(document);
  return (
    <Section title={t("agents")} description={t("agentsAbout")}>
      <FlagField at="/campaignsOnly" label={t("campaignsOnly")} />
      {provider !== "none" && !document.campaignsOnly && (
        <Checkbox
          label={t("checksAgents")}
          hint={t("checksAgentsHint")}
          checked={document.providerChecksAgents ?? true}
          disabled={readOnly}
          onChange={(isOn) => set("/providerChecksAgents", isOn)}
        />
      )}
    </Section>
  );
}
