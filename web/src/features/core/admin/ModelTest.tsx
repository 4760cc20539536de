import testIcon from "icons/play.svg";
import { useState } from "react";
import { api, useAction, useSession } from "../../../shared/api";
import type { ModelProviderTest } from "../../../shared/api/generated";
import { Banner, Button, Section, toastError } from "../../../shared/ui";
import { t } from "./texts";

const models = ["chat", "longPrompt", "embeddings", "rerank", "transcription", "speech", "sentiment"] as const;

/** Sends a request to each model of a saved provider. */
export function ModelTest({ id }: { id: string }) {
  const [result, setResult] = useState<ModelProviderTest>();
  const test = useAction(() => {
    setResult(undefined);
    return api.post("/model-providers/{id}/test", { path: { id } }).then(setResult, toastError);
  });
  if (!useSession().permissions.includes("modelProviders.manage")) return null;
  return (
    <Section title={t("modelConnection")} description={t("modelTestAbout")}>
      <div>
        <Button icon={testIcon} busy={test.busy} onClick={() => test.run()}>
          {t("modelTest")}
        </Button>
      </div>
      {models.map((name) => {
        const { error, milliseconds } = result?.[name] ?? {};
        const model = t(`model.${name}`);
        if (milliseconds === undefined) return null;
        return (
          <Banner key={name} tone={error ? "danger" : "success"}>
            {error ? t("modelFailed", { model, error }) : t("modelResponded", { model, milliseconds })}
          </Banner>
        );
      })}
    </Section>
  );
}
