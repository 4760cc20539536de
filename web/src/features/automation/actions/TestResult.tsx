import type { DataActionTest } from "../../../shared/api/generated";
import { Banner } from "../../../shared/ui";
import { t } from "./texts";

export function TestResult({ result }: { result: DataActionTest }) {
  const { failure, request, response, outputs } = result;
  return (
    <>
      <Banner tone={failure ? "danger" : "success"}>
        <strong>{failure ? t(`failure.${failure.kind}`) : t("succeeded")}</strong>
        {result.attempts > 0 && ` · ${t("effort", { count: result.attempts, milliseconds: result.milliseconds })}`}
        {failure && <p>{failure.message}</p>}
      </Banner>
      {request && <Message title={t("request")} {...request} />}
      {outputs.length > 0 && (
        <details open aria-label={t("outputs")}>
          <summary>{t("outputs")}</summary>
          <dl className="editing-code">
            {outputs.map(({ name, value, note, isValid }) => (
              <div key={name}>
                <dt>{name}</dt>
                <dd className={isValid ? undefined : "ui-field-error"}>
                  {note ? <em>{note}</em> : JSON.stringify(value)}
                </dd>
              </div>
            ))}
          </dl>
        </details>
      )}
      {response && (
        <Message
          title={t("response")}
          line={response.status ? t("status", { status: response.status }) : ""}
          {...response}
        />
      )}
    </>
  );
}

function Message({ title, line, headers, body }: { title: string } & NonNullable<DataActionTest["request"]>) {
  const head = Object.entries(headers).map(([name, value]) => `${name}: ${value}`);
  return (
    <details open aria-label={title}>
      <summary>{title}</summary>
      <div className="editing-code">
        {line && <strong>{line}</strong>}
        {head.length > 0 && <p className="muted">{head.join("\n")}</p>}
        {body !== undefined && <p>{typeof body === "string" ? body : JSON.stringify(body, null, 2)}</p>}
      </div>
    </details>
  );
}
