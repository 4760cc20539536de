/** WCAG 2.2 AA for normal text. */
const minimumContrast = 4.5;
/** The darkest neutral background of the widget. */
const surface = "#f1f3f5";

/** The colour of an offer on a site without a web deployment. */
export const defaultColor = "#2f5bea";

export interface Palette {
  brand: string;
  /** Text on `brand`. */
  onBrand: string;
  /** `brand`, darkened until it is readable on the light surfaces. */
  accent: string;
}

function channels(color: string): number[] {
  return [1, 3, 5].map((start) => Number.parseInt(color.slice(start, start + 2), 16));
}

function luminance(color: string): number {
  const [red = 0, green = 0, blue = 0] = channels(color).map((channel) => {
    const share = channel / 255;
    return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

/** Returns the WCAG contrast ratio of two `#rrggbb` colours, from 1 to 21. */
export function contrast(first: string, second: string): number {
  const ratio = (luminance(first) + 0.05) / (luminance(second) + 0.05);
  return Math.max(ratio, 1 / ratio);
}

function darken(color: string): string {
  const darker = channels(color).map((channel) => Math.floor(channel * 0.92));
  return `#${darker.map((channel) => channel.toString(16).padStart(2, "0")).join("")}`;
}

/** Derives readable colours from a deployment's colour. White or black reaches 4.5:1 on any background. */
export function palette(brand: string): Palette {
  let accent = brand;
  while (contrast(accent, surface) < minimumContrast) accent = darken(accent);
  return { brand, onBrand: contrast(brand, "#ffffff") >= minimumContrast ? "#ffffff" : "#000000", accent };
}
