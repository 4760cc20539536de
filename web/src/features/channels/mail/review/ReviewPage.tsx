import { useState } from "react";
import { api, useAction, useLoad, useSession } from "../../../../shared/api";
import type { MailReview } from "../../../../shared/api/generated";
import { TranscriptMessage } from "../../../../shared/channels";
import { Bubble } from "../../../../shared/conversation";
import { navigate } from "../../../../shared/router";
import { Banner, Button, Field, Form, Page, Section, TextArea, toast, WhenLoaded } from "../../../../shared/ui";
import { ReviewState } from "../reading/MailMessage";
import { SentMail } from "../reading/SentMail";
import { t } from "../texts";
import "./ReviewPage.css";

const messageLimit = 50;
const authors = { customer: t("customer"), agent: t("agent"), system: t("automatic") };

/** One held mail with its decision, beside the conversation. */
export function ReviewPage({ id }: { id: string }) {
  const result = useLoad((signal) => api.get("/mail-reviews/{id}", { path: { id }, signal }), [id]);
  return (
    <Page
      title={result.data?.mail.heading.subject || t("outgoing")}
      parent={{ label: t("mailReview"), to: "/mail-review" }}
    >
      <WhenLoaded result={result}>
        {(review) => (
          <div className="mail-review">
            <Section title={t("outgoing")}>
              <Bubble
                from="agent"
                author={review.agentName}
                time={review.time}
                isGrouped={false}
                text={review.text}
                body={() => <SentMail {...review} author={review.agentName} attachments={review.files} received={[]} />}
                footer={<ReviewState review={review} />}
              />
              {review.state === "pending" && <Decision review={review} />}
            </Section>
            <OtherMessages review={review} />
          </div>
        )}
      </WhenLoaded>
    </Page>
  );
}

function Decision({ review: { id, agent, agentName } }: { review: MailReview }) {
  const isOwn = useSession().user.id === agent;
  const [comment, setComment] = useState("");
  const decide = useAction(async (approved: boolean) => {
    await api.post("/mail-reviews/{id}/decision", { path: { id }, body: { approved, comment } });
    toast(approved ? t("approved") : t("rejected", { name: agentName }));
    navigate("/mail-review");
  });
  return (
    <Form error={decide.error} onSubmit={() => decide.run(false)}>
      {isOwn && <Banner>{t("ownMail")}</Banner>}
      <Field label={t("comment")} hint={t("commentHint")} error={decide.fieldErrors["/comment"]}>
        <TextArea value={comment} onChange={({ target }) => setComment(target.value)} />
      </Field>
      <div className="row">
        <Button variant="primary" disabled={isOwn} busy={decide.busy} onClick={() => decide.run(true)}>
          {t("approve")}
        </Button>
        <Button type="submit" busy={decide.busy}>
          {t("reject")}
        </Button>
      </div>
    </Form>
  );
}

function OtherMessages({ review: { conversation: id, mail } }: { review: MailReview }) {
  const result = useLoad(
    (signal) =>
      Promise.all([
        api.get("/conversations/{id}/messages", { path: { id }, query: { limit: messageLimit }, signal }),
        api.get("/conversations/{id}/channel", { path: { id }, signal }),
      ]),
    [id],
  );
  const targetLabel = t(mail.heading.action === "forward" ? "forwardedMail" : "answeredMail");
  const description = result.data?.[0].nextCursor ? t("newestFirst", { count: messageLimit }) : undefined;
  return (
    <Section title={t("conversation")} description={description}>
      <WhenLoaded result={result}>
        {([{ items }, channel]) => (
          <div>
            {items.length <= 1 && <p className="muted">{t("noOtherMessages")}</p>}
            {items
              .filter(({ number }) => number !== mail.number)
              .map((message) => (
                <TranscriptMessage
                  key={message.number}
                  conversation={id}
                  channel={channel}
                  message={message}
                  messages={items}
                  author={message.number === mail.inReplyTo ? targetLabel : authors[message.from]}
                />
              ))}
          </div>
        )}
      </WhenLoaded>
    </Section>
  );
}
