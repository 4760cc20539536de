import { api, useLoad } from "../api";
import type { ConversationTask } from "../api/generated";
import { Link } from "../router";
import { formatDateTime } from "../text";
import { Badge, WhenLoaded } from "../ui";
import { statusTones } from "./StatusMenu";
import { t } from "./texts";

/** Loads the work items that were created from a conversation, and again when `version` changes. */
export function useConversationTasks(id: string, version?: unknown) {
  return useLoad((signal) => api.get("/conversations/{id}/workitems", { path: { id }, signal }), [id, version]);
}

export function ConversationTasks({ result }: { result: ReturnType<typeof useConversationTasks> }) {
  return (
    <WhenLoaded result={result}>
      {({ items }) =>
        items.length === 0 ? (
          <p className="muted">{t("noTasks")}</p>
        ) : (
          <ul className="workitem-tasks" aria-label={t("tasksOfConversation")}>
            {items.map((task) => (
              <Task key={task.id} task={task} />
            ))}
          </ul>
        )
      }
    </WhenLoaded>
  );
}

function Task({ task }: { task: ConversationTask }) {
  const { id, name, status, statusCategory, dueDate, readable } = task;
  const isOpen = statusCategory !== "closed";
  const due = isOpen && dueDate && t("dueIn", { time: formatDateTime(dueDate) });
  return (
    <li>
      <div className="row">
        {readable ? <Link to={`/tasks/items/${id}`}>{name}</Link> : <span>{name}</span>}
        <Badge tone={statusTones[statusCategory]}>{status}</Badge>
      </div>
      <p className="muted">{[task.assigneeName ?? task.queueName, due].filter(Boolean).join(" · ")}</p>
    </li>
  );
}
