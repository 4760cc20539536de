import callIcon from "icons/telephone-outbound.svg";
import { useState } from "react";
import { PhoneWarning, useCall, usePhone, useSoftphone } from "../../../../shared/phone";
import { Banner, Button, Menu, MenuItem, StepsBanner, toastError } from "../../../../shared/ui";
import { commandsFor } from "../conversation/commands";
import { hasVoicemail } from "../model/identity";
import type { Work } from "../model/work";
import { useDesktop } from "../state/context";
import { t as desktopText } from "../texts";
import { t } from "./texts";

const failedOutcomes = ["busy", "noAnswer", "machine", "wrongNumber", "failed"] as const;

/** Dials a callback. An agent for whom Tandem cannot dial uses another phone, and records the outcome by hand. */
export function DialingBanner({ work }: { work: Work }) {
  const softphone = useSoftphone();
  const { isAvailable, hasPhone } = usePhone();
  const [wasRefused, setRefused] = useState(false);
  if (useCall(work.id)) return null;
  const number = work.data.conversation?.callback?.number ?? "";
  const canDial = isAvailable && hasPhone;
  const command = () =>
    softphone.dial({ conversation: work.id }).catch((error: unknown) => {
      setRefused(true);
      throw error;
    });
  return (
    <>
      <PhoneWarning flush>{t("noPhoneToDial")}</PhoneWarning>
      {canDial && (
        <StepsBanner icon={callIcon} steps={{ complete: { label: t("dial"), command } }}>
          {t(hasVoicemail(work.data) ? "voicemailHint" : "dialHint", { number })}
        </StepsBanner>
      )}
      {(!canDial || wasRefused) && <ManualOutcome work={work} number={number} />}
    </>
  );
}

function ManualOutcome({ work, number }: { work: Work; number: string }) {
  const { reportCall } = commandsFor(useDesktop(), work);
  const action = (
    <>
      <Menu
        label={desktopText("notReached")}
        trigger={(attributes) => (
          <Button size="small" {...attributes}>
            {desktopText("notReached")}
          </Button>
        )}
      >
        {failedOutcomes.map((outcome) => (
          <MenuItem key={outcome} onSelect={() => reportCall(outcome).catch(toastError)}>
            {desktopText(`outcome.${outcome}`)}
          </MenuItem>
        ))}
      </Menu>
      <Button size="small" variant="primary" onClick={() => reportCall("connected").catch(toastError)}>
        {desktopText("reached")}
      </Button>
    </>
  );
  return (
    <Banner flush icon={callIcon} action={action}>
      {desktopText("dialingHint", { number })}
    </Banner>
  );
}
