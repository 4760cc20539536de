# Invented past visits to the demo shop. Each row stands for `visits` visits with these steps, of which `purchases` then
# bought. A step is a page's path or an event's type. A filled cart and the newsletter make a purchase more likely, and
# the returns policy less likely.

- {visits: 70, purchases: 0, steps: [/demo]}
- {visits: 20, purchases: 0, steps: [/demo, /demo/returns]}
- {visits: 30, purchases: 0, steps: [/demo, /demo/products]}
- {visits: 20, purchases: 16, steps: [/demo, addToCart, /demo/cart, /demo/checkout]}
- {visits: 12, purchases: 1, steps: [/demo, addToCart, /demo/cart, /demo/returns]}
- {visits: 8, purchases: 1, steps: [/demo, addToCart, /demo/cart, /demo/checkout, /demo/returns]}
- {visits: 40, purchases: 0, steps: [/demo, /demo/products/ridge-2-tent]}
- {visits: 20, purchases: 16, steps: [/demo, /demo/products/ridge-2-tent, addToCart, /demo/cart, /demo/checkout]}
- {visits: 5, purchases: 0, steps: [/demo, /demo/products/ridge-2-tent, addToCart, /demo/returns]}
- {visits: 40, purchases: 0, steps: [/demo, /demo/products/bracken-38-pack]}
- {visits: 20, purchases: 16, steps: [/demo, /demo/products/bracken-38-pack, addToCart, /demo/cart, /demo/checkout]}
- {visits: 5, purchases: 0, steps: [/demo, /demo/products/bracken-38-pack, addToCart, /demo/returns]}
- {visits: 40, purchases: 0, steps: [/demo, /demo/products/moorland-boot]}
- {visits: 20, purchases: 16, steps: [/demo, /demo/products/moorland-boot, addToCart, /demo/cart, /demo/checkout]}
- {visits: 5, purchases: 0, steps: [/demo, /demo/products/moorland-boot, addToCart, /demo/returns]}
- {visits: 40, purchases: 0, steps: [/demo, /demo/products/ember-lantern]}
- {visits: 20, purchases: 16, steps: [/demo, /demo/products/ember-lantern, addToCart, /demo/cart, /demo/checkout]}
- {visits: 5, purchases: 0, steps: [/demo, /demo/products/ember-lantern, addToCart, /demo/returns]}
- {visits: 24, purchases: 0, steps: [/demo, /demo/search, /demo/products/moorland-boot]}
- {visits: 12, purchases: 10, steps: [/demo, /demo/search, /demo/products/moorland-boot, addToCart, /demo/cart, /demo/checkout]}
- {visits: 18, purchases: 0, source: newsletter, steps: [/demo, /demo/products, /demo/products/ridge-2-tent]}
- {visits: 22, purchases: 20, source: newsletter, steps: [/demo, /demo/products, /demo/products/ridge-2-tent, addToCart, /demo/cart, /demo/checkout]}
