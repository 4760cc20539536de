import { type InputHTMLAttributes, useId } from "react";
import { Input } from "./Input";

/** Suggests the browser's time zones. The server knows further names, so any can be typed. */
export function TimeZoneInput(props: InputHTMLAttributes<HTMLInputElement>) {
  const id = useId();
  const zones = (Intl as unknown as { supportedValuesOf(key: string): string[] }).supportedValuesOf("timeZone");
  return (
    <>
      <Input list={id} autoComplete="off" spellCheck={false} {...props} />
      <datalist id={id}>
        {zones.map((zone) => (
          <option key={zone} value={zone} />
        ))}
      </datalist>
    </>
  );
}
