export interface Product {
  id: string;
  name: string;
  /** The class of its picture. */
  art: string;
  price: number;
  summary: string;
  description: string;
}

export const products: Product[] = [
  {
    id: "ridge-2-tent",
    name: "Ridge 2 tent",
    art: "tent",
    price: 329,
    summary: "Room for two in three seasons, at 1.9\u00a0kg.",
    description: "It stands in four minutes, has a door and a porch on each side, and packs as small as a loaf.",
  },
  {
    id: "bracken-38-pack",
    name: "Bracken 38 pack",
    art: "pack",
    price: 149,
    summary: "A weekend in waxed, recycled canvas.",
    description: "The back adjusts to your height, and the hip belt takes the weight of all 38 litres.",
  },
  {
    id: "moorland-boot",
    name: "Moorland boot",
    art: "boot",
    price: 189,
    summary: "Waterproof leather that can be resoled.",
    description: "A pair of hiking boots for wet ground and long days. Go half a size up from your everyday shoes.",
  },
  {
    id: "ember-lantern",
    name: "Ember lantern",
    art: "lantern",
    price: 49,
    summary: "Sixty hours of warm light on one charge.",
    description: "It dims to a glow, hangs from any loop in the tent, and charges your phone.",
  },
];

export function productWithId(id: string | undefined): Product | undefined {
  return products.find((product) => product.id === id);
}

/** Returns the products whose name or summary has every word of the query, also in the plural. */
export function search(query: string): Product[] {
  const words = query.toLowerCase().split(/\s+/);
  return products.filter(({ name, summary }) =>
    words.every((word) => `${name} ${summary}`.toLowerCase().includes(word.replace(/s$/, ""))),
  );
}
