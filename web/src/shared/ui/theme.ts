import { Store } from "../state";

export const themes = ["system", "light", "dark"] as const;
export type Theme = (typeof themes)[number];

const storageKey = "tandem.theme";

export const theme = new Store<Theme>("system");

/** Applies the stored theme, and follows changes made in other tabs. */
export function restoreTheme(): void {
  const restore = () => apply(themes.find((each) => each === localStorage.getItem(storageKey)) ?? "system");
  restore();
  window.addEventListener("storage", restore);
}

export function chooseTheme(choice: Theme): void {
  apply(choice);
  localStorage.setItem(storageKey, choice);
}

function apply(choice: Theme): void {
  document.documentElement.dataset.theme = choice;
  theme.set(choice);
}
