/** Payment cards start with 2 to 6. The pattern allows the separators that people type. */
const possibleNumber = /\b[2-6](?:[\s.-]{0,3}\d){12,18}/g;
const longNumber = /[2-6](?:[\s.-]{0,3}\d){11}/;
const firstGroups = /^\s*[2-6]\d{3}[\s-]\d{4}[\d\s-]*$/;

function hasCheckDigit(digits: string): boolean {
  const values = [...digits].reverse().map((digit, index) => Number(digit) * (index % 2 === 0 ? 1 : 2));
  return values.reduce((sum, value) => sum + (value > 9 ? value - 9 : value), 0) % 10 === 0;
}

export function withoutDigits(text: string): string {
  return text.replace(/\d/g, "•");
}

/** Hides the numbers that pass the Luhn check, also if other digits, such as an expiry date, follow them. */
export function withoutCardNumbers(text: string): string {
  return text.replace(possibleNumber, (run) => {
    const ends = [...run.matchAll(/\d+/g)].map(({ index = 0, 0: group = "" }) => index + group.length);
    const candidates = ends.map((end) => run.slice(0, end).replace(/\D/g, ""));
    return candidates.some((digits) => digits.length >= 13 && hasCheckDigit(digits)) ? withoutDigits(run) : run;
  });
}

/** Whether a field's value may be a card number, also an unfinished or mistyped one. */
export function resemblesCardNumber(value: string): boolean {
  const withoutPhoneNumbers = value.replace(/(?:\+|\b00)\d(?:[ -]?\d){6,14}(?!\d)/g, "");
  return longNumber.test(withoutPhoneNumbers) || firstGroups.test(value);
}
