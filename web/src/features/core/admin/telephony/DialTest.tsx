import { useState } from "react";
import { api, useAction } from "../../../../shared/api";
import { type Listed, nameOf, readLists } from "../../../../shared/editing";
import { Banner, Button, Field, Form, Input, rejectFields, Section, type Tone } from "../../../../shared/ui";
import { t } from "./texts";

interface Finding {
  tone: Tone;
  text: string;
}

async function describeRoute(dialled: string, division: string): Promise<Finding> {
  const result = await api.post("/telephony/dial-test", { body: { number: dialled, division: division || undefined } });
  const number = result.number ?? dialled;
  const read = (...kinds: string[]) =>
    readLists<Record<string, Listed[] | undefined>>(kinds, new AbortController().signal);
  switch (result.kind) {
    case "refused":
      return { tone: "warning", text: result.reason ?? "" };
    case "routed":
      return { tone: "success", text: t("dial.routed", { number }) };
    case "group":
      return { tone: "success", text: t("dial.group", { number }) };
    case "user":
      return {
        tone: "success",
        text: t("dial.user", { number, user: nameOf((await read("users")).users, result.user) }),
      };
    case "outside": {
      const lists = await read("number-plans", "trunks");
      const plan = nameOf(lists["number-plans"], result.plan);
      const trunks = result.trunks?.map((id) => nameOf(lists.trunks, id)).join(t("thenSeparator"));
      const { reason } = result;
      if (reason && !trunks) return { tone: "danger", text: t("dial.emergencyNoTrunk", { reason }) };
      if (reason && trunks) return { tone: "success", text: t("dial.emergency", { reason, trunks }) };
      if (!trunks) return { tone: "warning", text: t("dial.noTrunk", { number, plan }) };
      return { tone: "success", text: t("dial.outside", { number, plan, trunks }) };
    }
  }
}

export function DialTest() {
  const [number, setNumber] = useState("");
  const [division, setDivision] = useState("");
  const [finding, setFinding] = useState<Finding>();
  const test = useAction(async () => {
    setFinding(undefined);
    rejectFields({ "/number": !number.trim() && t("numberMissing") });
    setFinding(await describeRoute(number.trim(), division.trim()));
  });
  return (
    <Section title={t("dialTest")} description={t("dialTestAbout")}>
      <Form onSubmit={test.run} error={test.error}>
        <div className="telephony-dial">
          <Field label={t("number")} error={test.fieldErrors["/number"]}>
            <Input type="tel" autoComplete="off" value={number} onChange={({ target }) => setNumber(target.value)} />
          </Field>
          <Field label={t("callersDivision")} optional error={test.fieldErrors["/division"]}>
            <Input value={division} spellCheck={false} onChange={({ target }) => setDivision(target.value)} />
          </Field>
          <Button type="submit" busy={test.busy}>
            {t("test")}
          </Button>
        </div>
      </Form>
      {finding && <Banner tone={finding.tone}>{finding.text}</Banner>}
    </Section>
  );
}
