import { useLoad, useSession } from "../../../../shared/api";
import type { AssignedNumber, VoiceQueue } from "../../../../shared/api/generated";
import { readLists } from "../../../../shared/editing";
import { Link } from "../../../../shared/router";
import { WhenLoaded } from "../../../../shared/ui";
import { t } from "../texts";

const kinds = ["phone-numbers", "voice-queues"] as const;

/** The numbers whose calls start with a flow, and the queues whose agents can start it. */
export function PhoneNumbers({ flow }: { flow: string }) {
  const mayRead = useSession().permissions.includes("telephony.read");
  const lists = useLoad(
    (signal) =>
      readLists<{ "phone-numbers"?: AssignedNumber[]; "voice-queues"?: VoiceQueue[] }>(mayRead ? kinds : [], signal),
    [mayRead],
  );
  if (!mayRead) return null;
  return (
    <div className="flows-section stack">
      <div>
        <h2>{t("calls")}</h2>
        <p className="muted">{t("callsHint")}</p>
      </div>
      <WhenLoaded result={lists}>
        {({ "phone-numbers": numbers = [], "voice-queues": queues = [] }) => (
          <>
            {numbers
              .filter((each) => each.flow === flow)
              .map(({ id, name, number }) => (
                <Link key={id} to={`/admin/phone-numbers/${id}`}>
                  {t("runsOnNumber", { name, number })}
                </Link>
              ))}
            {queues
              .filter(({ secureFlows }) => secureFlows?.includes(flow))
              .map(({ id, name }) => (
                <Link key={id} to={`/admin/voice-queues/${id}`}>
                  {t("secureFlowOf", { name })}
                </Link>
              ))}
          </>
        )}
      </WhenLoaded>
    </div>
  );
}
