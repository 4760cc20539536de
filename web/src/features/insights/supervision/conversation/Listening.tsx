import monitorIcon from "icons/headphones.svg";
import coachIcon from "icons/megaphone.svg";
import bargeIcon from "icons/people.svg";
import { api, useAction, useSession } from "../../../../shared/api";
import type { Conversation, Segment } from "../../../../shared/api/generated";
import { PhoneWarning, usePhone } from "../../../../shared/phone";
import { Button, toastError } from "../../../../shared/ui";
import { t } from "../texts";

const modes = [
  { role: "monitor", icon: monitorIcon },
  { role: "coach", icon: coachIcon },
  { role: "conference", icon: bargeIcon },
] as const;
type Mode = (typeof modes)[number]["role"];

/** Returns the segments through which the user listens to a call, or has barged in. */
export function useListening({ segments }: Conversation): Segment[] {
  const me = useSession().user.id;
  return segments.filter(
    ({ agent, role, state }) => agent === me && state === "connected" && modes.some((mode) => mode.role === role),
  );
}

/** Monitors, coaches or barges in through the supervisor's own phone. The call continues on other pages. */
export function Listening({ conversation, onChange }: { conversation: Conversation; onChange: () => void }) {
  const { id } = conversation;
  const { hasPhone } = usePhone();
  const own = useListening(conversation);
  const present = [...modes].reverse().find(({ role }) => own.some((segment) => segment.role === role))?.role;
  const change = useAction(async (role: Mode | undefined) => {
    try {
      // The new role comes first, so that a desk phone is not hung up in between.
      if (role) await api.post("/conversations/{id}/participants", { path: { id }, body: { role } });
      for (const { id: segment } of own.filter((each) => each.role !== role)) {
        await api.delete("/conversations/{id}/participants/{segment}", { path: { id, segment } });
      }
    } catch (error) {
      toastError(error);
    }
    onChange();
  });
  return (
    <section className="live-listening" aria-label={t("listening")}>
      <div className="row">
        {modes.map(({ role, icon }) => (
          <Button
            key={role}
            variant={role === present ? "primary" : "secondary"}
            icon={icon}
            aria-pressed={role === present}
            disabled={!hasPhone}
            onClick={() => change.run(role)}
          >
            {t(`listen.${role}`)}
          </Button>
        ))}
        {present && (
          <Button variant="ghost" onClick={() => change.run(undefined)}>
            {t("stopListening")}
          </Button>
        )}
      </div>
      <p className="muted" role="status">
        {t(`listenHint.${present ?? "none"}`)}
      </p>
      {!present && <PhoneWarning>{t("noPhoneToListen")}</PhoneWarning>}
    </section>
  );
}
