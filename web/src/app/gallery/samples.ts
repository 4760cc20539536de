export const tones = ["neutral", "accent", "success", "warning", "danger"] as const;

export const people = [
  { id: "alex", name: "Alex Rivera", queue: "Support", presence: "Available", tone: "success" },
  { id: "sam", name: "Sam Okafor", queue: "Support", presence: "Away", tone: "warning" },
  { id: "noor", name: "Noor Haddad", queue: "Sales", presence: "Offline", tone: "neutral" },
] as const;
