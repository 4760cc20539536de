import { Section } from "../../shared/ui";

/** Returns the names of the tokens with a prefix, read from the style sheet so that the list is always complete. */
function tokens(prefix: string): string[] {
  const rules = [...document.styleSheets].flatMap((sheet) => [...sheet.cssRules]);
  return rules
    .flatMap((rule) => (rule instanceof CSSStyleRule && rule.selectorText === ":root" ? [...rule.style] : []))
    .filter((name) => name.startsWith(prefix));
}

export function Foundations() {
  return (
    <>
      <Section title="Colour">
        <ul className="gallery-swatches">
          {tokens("--color-").map((name) => (
            <li key={name} className="row">
              <span className="gallery-swatch" style={{ background: `var(${name})` }} />
              <code>{name}</code>
            </li>
          ))}
        </ul>
      </Section>
      <Section title="Type and space">
        {tokens("--text-").map((name) => (
          <p key={name} style={{ fontSize: `var(${name})` }}>
            How can we help? <code>{name}</code>
          </p>
        ))}
        {tokens("--space-").map((name) => (
          <p key={name} className="row">
            <span className="gallery-swatch" style={{ width: `var(${name})` }} />
            <code>{name}</code>
          </p>
        ))}
      </Section>
    </>
  );
}
