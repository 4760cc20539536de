import noPhoneIcon from "icons/telephone-x.svg";
import { Banner, Button } from "../ui";
import { usePhone, useSoftphone } from "./context";
import { t } from "./texts";

/** Warns a user who has no working phone, and offers the remedy. `children` state the consequence. */
export function PhoneWarning({ flush, children }: { flush?: boolean; children: string }) {
  const { isAvailable, hasPhone, problem } = usePhone();
  if (!isAvailable || hasPhone) return null;
  return (
    <Banner tone="warning" icon={noPhoneIcon} flush={flush} action={<TurnOnButton />}>
      {children} {problem}
    </Banner>
  );
}

export function TurnOnButton() {
  const { line } = useSoftphone();
  const { status } = usePhone();
  return (
    <Button size="small" onClick={() => line.turnOn()}>
      {t(status === "off" ? "turnOn" : status === "elsewhere" ? "useHere" : "tryAgain")}
    </Button>
  );
}
