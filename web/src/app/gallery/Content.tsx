import inboxIcon from "icons/inbox.svg";
import { ApiError } from "../../shared/api";
import {
  Avatar,
  Badge,
  EmptyState,
  ErrorState,
  Section,
  Skeleton,
  Spinner,
  StatusDot,
  Table,
  toast,
} from "../../shared/ui";
import { people, tones } from "./samples";

export function Content() {
  return (
    <>
      <Section title="Badges and avatars">
        <div className="row">
          {tones.map((tone) => (
            <Badge key={tone} tone={tone}>
              {tone}
            </Badge>
          ))}
          <Badge tone="accent" solid>
            3
          </Badge>
        </div>
        <div className="row">
          <Avatar name="Maya Lindqvist" size="large" />
          {people.map(({ id, name, tone }) => (
            <Avatar key={id} name={name} status={tone} />
          ))}
          <Avatar />
          <Avatar name="Tom" size="small" />
        </div>
      </Section>
      <Section title="Table">
        <Table
          label="Agents"
          rows={people}
          columns={[
            { header: "Name", cell: ({ name }) => name },
            { header: "Queue", cell: ({ queue }) => queue, secondary: true },
            {
              header: "Presence",
              cell: ({ presence, tone }) => (
                <span className="row">
                  <StatusDot tone={tone} /> {presence}
                </span>
              ),
            },
          ]}
        />
      </Section>
      <Section title="Empty state">
        <EmptyState icon={inboxIcon} title="No conversations" description="Go on queue to be offered the next one." />
      </Section>
      <Section title="Error state">
        <ErrorState error={new ApiError(0)} onRetry={() => toast("Trying again", "accent")} />
      </Section>
      <Section title="Loading">
        <Spinner />
        <Skeleton />
      </Section>
    </>
  );
}
