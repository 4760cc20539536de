// The shop's pages. It navigates without loading, so that a call from the shop continues.

import { button, element } from "../widget/view/dom";
import { readCart, total, writeCart } from "./cart";
import { type Product, products, productWithId, search } from "./catalogue";
import { find } from "./find";
import { isAllowed, track } from "./tracking";

const homeTitle = document.title;
/** These choose the widget and the tracked site, and stay in the address on every page. */
const keptParameters = ["deployment", "site"];

function changeCart(cart: Product[], event: string, attributes: Record<string, string | number>): void {
  writeCart(cart);
  track(event, attributes);
  renderCart();
}

function buyRow(product: Product, addClass: string): HTMLElement {
  const { name, price } = product;
  const add = button(addClass, () => changeCart([...readCart(), product], "addToCart", { product: name, price }));
  add.textContent = "Add to cart";
  add.setAttribute("aria-label", `Add to cart: ${name}`);
  const question = { "data-chat": "open", "data-product": name, "aria-label": `Ask us about the ${name}` };
  const ask = element("button", { type: "button", ...question }, "Ask us");
  ask.disabled = !window.TandemChat;
  return element("div", { class: "buy" }, element("strong", {}, `€${price}`), add, ask);
}

function productCard(product: Product): HTMLElement {
  return element(
    "li",
    {},
    element("div", { class: `art ${product.art}` }),
    element("h3", {}, element("a", { href: `/demo/products/${product.id}` }, product.name)),
    element("p", {}, product.summary),
    buyRow(product, ""),
  );
}

function orderRow(product: Product, index: number): HTMLElement {
  const { name, price, art } = product;
  const others = () => readCart().filter((_, other) => other !== index);
  const remove = button("", () => changeCart(others(), "removeFromCart", { product: name }), "Remove");
  remove.setAttribute("aria-label", `Remove ${name}`);
  return element("li", {}, element("div", { class: `art ${art}` }), element("span", {}, name), remove, `€${price}`);
}

function renderCart(): void {
  const cart = readCart();
  find("#cart-count").textContent = cart.length > 0 ? String(cart.length) : "";
  find("a[href='/demo/checkout']").hidden = cart.length === 0;
  find<HTMLButtonElement>("form[name=checkout] button").disabled = cart.length === 0;
  for (const order of document.querySelectorAll(".order")) {
    const sum = element("li", { class: "total" }, element("span", {}, "Total"), `€${total(cart)}`);
    order.replaceChildren(cart.length > 0 ? element("ul", {}, ...cart.map(orderRow), sum) : "Your cart is empty.");
  }
}

/** Fills in the page for the present address, and returns its name. */
function preparePage(): string {
  const [name = "home", id] = location.pathname.split("/").filter(Boolean).slice(1);
  const product = productWithId(id);
  if (name === "products" && product) {
    const texts = [product.summary, product.description].map((text) => element("p", {}, text));
    const details = [element("h1", {}, product.name), ...texts, buyRow(product, "main-action")];
    const picture = element("div", { class: `art ${product.art}` });
    find("[data-page=product]").replaceChildren(picture, element("div", { class: "details" }, ...details));
    return "product";
  }
  if (id) return "missing";
  if (name === "products" || name === "search") {
    const query = new URLSearchParams(location.search).get("q")?.trim() ?? "";
    const found = search(query);
    const heading = `${found.length > 0 ? "Results" : "Nothing found"} for “${query}”`;
    find("[data-page=products] h1").textContent = query ? heading : "All gear";
    find("[data-page=products] ul").replaceChildren(...found.map(productCard));
    return "products";
  }
  return ["home", "cart", "checkout", "confirmation", "returns"].includes(name) ? name : "missing";
}

function render(): void {
  const name = preparePage();
  for (const page of document.querySelectorAll<HTMLElement>("[data-page]")) page.hidden = page.dataset.page !== name;
  document.title = name === "home" ? homeTitle : `${find(`[data-page=${name}] h1`).textContent} · Fernway`;
}

function navigate(address: string): void {
  const url = new URL(address, location.href);
  for (const [name, value] of new URLSearchParams(location.search)) {
    if (keptParameters.includes(name)) url.searchParams.set(name, value);
  }
  history.pushState(null, "", url);
  render();
  find("main").focus({ preventScroll: true });
  window.scrollTo(0, 0);
}

function onSubmit(name: string, handle: (fields: FormData) => void): void {
  const form = find<HTMLFormElement>(`form[name=${name}]`);
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    handle(new FormData(form));
  });
}

function confirmSubscription(fields: FormData): void {
  const href = `/demo/crm?${new URLSearchParams({ lead: String(fields.get("email")) })}`;
  const lead = isAllowed() ? element("a", { href, target: "_blank" }, "See your lead in the CRM") : "";
  find("#newsletter-status").replaceChildren("Thank you. This demo sends no email. ", lead);
}

export function openShop(): void {
  document.addEventListener("click", (event) => {
    const link = (event.target as Element).closest("a[href^='/demo']:not([data-mode], [target])");
    if (!(link instanceof HTMLAnchorElement) || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    navigate(link.href);
  });
  window.addEventListener("popstate", render);
  onSubmit("search", (fields) => navigate(`/demo/search?${new URLSearchParams({ q: String(fields.get("q")) })}`));
  onSubmit("newsletter", confirmSubscription);
  onSubmit("checkout", () => {
    changeCart([], "purchase", { total: total(readCart()) });
    navigate("/demo/confirmation");
  });
  find("[data-page=home] .products").replaceChildren(...products.map(productCard));
  renderCart();
  render();
}
