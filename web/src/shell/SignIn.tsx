import { api, beginSession, useAction, useLoad } from "../api";
import { usePageTitle } from "../router";
import { useFields } from "../state";
import { Banner, Button, Field, Form, Input, Modal, rejectFields } from "../ui";
import { EntryCard } from "./EntryCard";
import { t } from "./texts";

export function SignInPage() {
  usePageTitle(t("signIn"));
  const setup = useLoad((signal) => api.get("/setup", { signal }), []);
  return (
    <main className="shell-entry-screen">
      <EntryCard title={t("signInTitle")}>
        {setup.data?.required && <Banner>{t("setupPending")}</Banner>}
        <SignInForm username="" />
      </EntryCard>
    </main>
  );
}

/** Covers the shell after its session has ended. The pages stay mounted behind it, so no draft is lost. */
export function SignInAgain({ username }: { username: string }) {
  return (
    <Modal label={t("signInAgainTitle")} className="shell-entry-screen">
      <EntryCard title={t("signInAgainTitle")} description={t("signInAgainDescription")}>
        <SignInForm username={username} />
      </EntryCard>
    </Modal>
  );
}

function SignInForm({ username }: { username: string }) {
  const { values, bind } = useFields({ username, password: "" });
  const signIn = useAction(async () => {
    const body = { ...values, username: values.username.trim() };
    rejectFields({
      "/username": !body.username && t("enterUsername"),
      "/password": !body.password && t("enterPassword"),
    });
    beginSession(await api.post("/session", { body }));
  });
  return (
    <Form onSubmit={signIn.run} error={signIn.error}>
      <Field label={t("username")} error={signIn.fieldErrors["/username"]}>
        <Input
          autoComplete="username"
          autoCapitalize="none"
          spellCheck={false}
          autoFocus={!username}
          {...bind("username")}
        />
      </Field>
      <Field label={t("password")} error={signIn.fieldErrors["/password"]}>
        <Input
          type="password"
          autoComplete="current-password"
          data-autofocus={username ? true : undefined}
          {...bind("password")}
        />
      </Field>
      <Button type="submit" variant="primary" busy={signIn.busy}>
        {t("signIn")}
      </Button>
    </Form>
  );
}
