# The users and customers of the demo shop, loaded by `tandemctl dev --sample`. All of them are fictional.

# The id is also the user name. Passwords are random, and are written to logins.json.
users:
  - {id: admin, name: Robin Hale, roles: [admin], divisions: ["*"]}
  - {id: supervisor, name: Jordan Blake, roles: [supervisor, qualityAdmin], divisions: ["*"]}
  - {id: alex, name: Alex Rivera, roles: [agent], divisions: [shop]}
  - {id: sam, name: Sam Okafor, roles: [agent, qualityEvaluator], divisions: [shop]}
  - {id: noor, name: Noor Haddad, roles: [agent], divisions: [shop]}
  - {id: dana, name: Dana Whitlock, roles: [businessUser], divisions: [shop]}
  - {id: ivan, name: Ivan Petrov, roles: [businessUser], divisions: [shop]}
  - {id: mei, name: Mei Tanaka, roles: [businessUser], divisions: [shop]}

# `hoursAgo` counts back from the time of loading.
customers:
  - name: Maya Lindqvist
    email: maya@example.com
    phone: "+447700900142"
    segment: gold
    attributes: {city: Belfast, memberSince: "2021"}
    journey:
      - {type: order.placed, hoursAgo: 1130, attributes: {order: FW-20417, items: Ridge 2 tent, total: "€329.00"}}
      - {type: order.delivered, hoursAgo: 1062, attributes: {order: FW-20417}}
      - {type: order.placed, hoursAgo: 146, attributes: {order: FW-23881, items: Alder rain jacket, total: "€179.00"}}
      - {type: order.shipped, hoursAgo: 122, attributes: {order: FW-23881, carrier: Northline Parcel}}
      - {type: page.viewed, hoursAgo: 0.3, attributes: {page: /account/orders/FW-23881, title: Track your order}}
  - name: Tom Becker
    email: tom@example.com
    phone: "+447700900167"
    segment: standard
    attributes: {city: Sheffield, memberSince: "2024"}
    journey:
      - {type: order.placed, hoursAgo: 290, attributes: {order: FW-23102, items: Moorland boot, total: "€189.00"}}
      - {type: order.delivered, hoursAgo: 215, attributes: {order: FW-23102}}
      - {type: page.viewed, hoursAgo: 27, attributes: {page: /help/sizes, title: Size guide}}
      - {type: return.requested, hoursAgo: 26, attributes: {order: FW-23102, reason: Too small}}
  - name: Priya Nair
    email: priya@example.com
    segment: new
    attributes: {city: Dublin}
    journey:
      - {type: order.placed, hoursAgo: 20, attributes: {order: FW-24460, items: Ember lantern, total: "€49.00"}}
      - {type: page.viewed, hoursAgo: 2, attributes: {page: /packs/bracken-38, title: Bracken 38 pack}}
      - {type: cart.abandoned, hoursAgo: 1.8, attributes: {items: Bracken 38 pack, total: "€149.00"}}
