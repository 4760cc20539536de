/** Returns the text members of a JSON object whose schema is open, such as a conversation's attributes. */
export function textFields(value: unknown): Map<string, string> {
  const members = typeof value === "object" && value !== null ? Object.entries(value) : [];
  return new Map(members.filter((member): member is [string, string] => typeof member[1] === "string"));
}

/** Turns a field name such as `orderNumber` or `cart_value` into a label. */
export function labelOf(name: string): string {
  const words = name
    .replace(/([a-z\d])([A-Z])/g, "$1 $2")
    .replace(/[_.-]+/g, " ")
    .toLowerCase();
  return words.charAt(0).toUpperCase() + words.slice(1);
}
