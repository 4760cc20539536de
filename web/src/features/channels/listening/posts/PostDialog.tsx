import { Fragment, useState } from "react";
import { api, useSession } from "../../../../shared/api";
import type { ListenedPost } from "../../../../shared/api/generated";
import { Button, ConfirmDialog, Dialog, LinkButton, toast } from "../../../../shared/ui";
import type { Summary } from "../charts/statistics";
import { t } from "../texts";
import { authorOf, cellsOf, columnIds } from "./columns";

interface PostDialogProps {
  post: ListenedPost;
  summary: Summary;
  onErased: () => void;
  onClose: () => void;
}

export function PostDialog({ post, summary, onErased, onClose }: PostDialogProps) {
  const { permissions } = useSession();
  const [isErasing, setIsErasing] = useState(false);
  const erase = async () => {
    const { posts } = await api.post("/social-authors/erase", {
      body: { platform: post.platform, author: post.author },
    });
    toast(t("erased", { count: posts }));
    onErased();
  };
  if (isErasing) {
    const texts = {
      title: t("erase"),
      confirmLabel: t("erase"),
      description: t("eraseHint", { author: authorOf(post) }),
    };
    return <ConfirmDialog danger {...texts} onConfirm={erase} onClose={onClose} />;
  }
  const actions = [
    permissions.includes("social.erase") && (
      <Button key="erase" onClick={() => setIsErasing(true)}>
        {t("erase")}
      </Button>
    ),
    post.conversation && permissions.includes("reports.readAll") && (
      <LinkButton key="conversation" to={`/reports/interactions/${post.conversation}`}>
        {t("conversation")}
      </LinkButton>
    ),
    post.url && (
      <LinkButton key="original" to={post.url} newTab>
        {t("original")}
      </LinkButton>
    ),
  ].filter(Boolean);
  const cells = cellsOf(summary);
  return (
    <Dialog
      title={authorOf(post)}
      description={post.handle ?? undefined}
      size="large"
      footer={actions.length > 0 && actions}
      onClose={onClose}
      closeOnOutsideClick
    >
      <p className="listening-text" dir="auto">
        {post.text}
      </p>
      <dl className="listening-facts">
        {columnIds
          .filter((id) => id !== "author" && cells[id](post))
          .map((id) => (
            <Fragment key={id}>
              <dt className="muted">{t(id)}</dt>
              <dd>{cells[id](post)}</dd>
            </Fragment>
          ))}
      </dl>
    </Dialog>
  );
}
