import { type Product, productWithId } from "./catalogue";

const key = "fernway-cart";

/** Returns the cart of this tab, with one entry for each piece. */
export function readCart(): Product[] {
  return (sessionStorage.getItem(key) ?? "").split(" ").flatMap((id) => productWithId(id) ?? []);
}

export function writeCart(cart: Product[]): void {
  sessionStorage.setItem(key, cart.map((product) => product.id).join(" "));
}

export function total(cart: Product[]): number {
  return cart.reduce((sum, product) => sum + product.price, 0);
}
