/** The rules of a sheet up to this size are read each time, because a rule can change in place. */
const smallSheet = 100;
const maxDataAddress = 200_000;
/** A browser cannot write out a shorthand with a variable if another declaration overrides a part of it. */
const lostValue = /[{;] [a-z][a-z-]*: ;/;

const texts = new WeakMap<CSSStyleSheet, { count: number; last?: CSSRule; text: string }>();

/** Returns an address that the agent's browser can load, or "". It never has the page's query. */
export function absolute(address: string, base = document.baseURI): string {
  if (address.startsWith("data:")) return address.length > maxDataAddress ? "" : address;
  try {
    const url = new URL(address, base.replace(/[?#].*/, ""));
    const isPage = url.origin === location.origin && url.pathname === location.pathname;
    return /^https?:$/.test(url.protocol) && !isPage ? url.origin + url.pathname + url.search : "";
  } catch {
    return "";
  }
}

/** Makes CSS work in the copy, which has another address and defines no custom elements. */
export function portable(css: string, base?: string): string {
  return css
    .replace(/url\(\s*(?:"((?:[^"\\]|\\.)*)"|'([^']*)'|([^)\s]*))\s*\)/g, (whole, double, single, bare) => {
      const address: string = double ?? single ?? bare;
      if (address.startsWith("#") || (address.startsWith("data:") && address.length <= maxDataAddress)) return whole;
      return `url("${absolute(address, base)}")`;
    })
    .replace(/:defined\b/g, ":where(*)");
}

/** Returns the rules as they apply now, or undefined if the copy has to load the sheet from its address. */
export function cssOf(sheet: CSSStyleSheet): string | undefined {
  if (sheet.disabled) return "";
  let rules: CSSRuleList;
  try {
    rules = sheet.cssRules;
  } catch {
    return undefined;
  }
  const [count, last] = [rules.length, rules[rules.length - 1]];
  let known = texts.get(sheet);
  if (!known || count <= smallSheet || known.count !== count || known.last !== last) {
    const text = Array.from(rules, (rule) => rule.cssText).join("\n");
    const written = lostValue.test(text) && (sheet.href ? "" : sheet.ownerNode?.textContent);
    const needsFile = sheet.href && written === "";
    known = { count, last, text: needsFile ? "" : portable(written || text, sheet.href ?? undefined) };
    texts.set(sheet, known);
  }
  return known.text === "" && sheet.href ? undefined : known.text;
}

const placement = "position top right bottom left float margin vertical-align grid-area align-self order visibility";

/** Returns the style of an empty box that takes the place of an element. */
export function boxOf(element: Element): string {
  const style = getComputedStyle(element);
  const { width, height } = element.getBoundingClientRect();
  const display = ["inline", "contents"].includes(style.display) ? "inline-block" : style.display;
  const kept = `${placement} border-radius`.split(" ").map((name) => `${name}:${style.getPropertyValue(name)}`);
  return [`display:${display}`, `width:${Math.round(width)}px`, `height:${Math.round(height)}px`, ...kept].join(";");
}
