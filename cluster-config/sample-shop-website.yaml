# Predictive engagement in the demo shop. `tandemctl dev --sample` loads this after sample-shop-help.yaml, imports
# sample-shop-visits.yaml, and learns the score of a purchase from those visits.
#
# After a change: tandemctl apply -f cluster-config/sample-shop-website.yaml --server http://127.0.0.1:8080

trackingSites:
  - {id: demo, name: Fernway shop, division: shop, allowedOrigins: [self], deployment: demo}

visitorSegments:
  - id: shop-open-cart
    name: Cart abandoner
    site: demo
    division: shop
    scope: visitor
    pattern: [{event: addToCart}]
    endsWith: [{event: purchase}]
  - id: shop-searchers
    name: Searching
    site: demo
    division: shop
    pattern: [{event: search}]
  - id: shop-returning
    name: Returning visitor
    site: demo
    division: shop
    attributes: [{field: visitNumber, comparison: atLeast, value: "2"}]
  - id: shop-newsletter
    name: From the newsletter
    site: demo
    division: shop
    attributes: [{field: utmSource, value: newsletter}]

siteOutcomes:
  - {id: shop-purchase, name: Purchase, site: demo, division: shop, reachedBy: [{event: purchase}], valueAttribute: total}

dataActions:
  - id: crm-create-lead
    name: Create a lead
    description: Records a site visitor's address and interest.
    division: shop
    integration: fernway-crm
    inputs: [{name: email}, {name: source}, {name: segments, required: false}, {name: score, required: false}]
    rest:
      method: POST
      path: /leads
      body: '{"email": "{{input.email}}", "source": "{{input.source}}", "segments": "{{input.segments}}", "score": "{{input.score}}"}'
    outputs: [{name: leadId, value: body.id}]

# None has a control group, which would leave some people who try the demo without an offer.
actionMaps:
  - id: shop-cart-chat
    name: Chat for a cart in doubt
    site: demo
    division: shop
    priority: 80
    trigger: {segments: [shop-open-cart], outcome: shop-purchase, scoreDrop: 0.2}
    action: chat
    title: Not sure about your order?
    text: One of our guides is free now, and can help with sizes, delivery and returns.
    button: Chat with a guide
    queue: shop-sales
    goal: shop-purchase
  - id: shop-returns-bot
    name: Assistant on the returns page
    site: demo
    division: shop
    trigger:
      events: [{event: idle}, {event: exitIntent}]
      conditions: [{field: page, value: /demo/returns}]
    action: bot
    title: A question about returns?
    text: Our assistant answers at once, and can pass you on to our team.
    button: Ask the assistant
    queue: shop-support
    flow: shop-assistant
    goal: shop-purchase
  - id: shop-boot-fit
    name: Free exchange of boots
    site: demo
    division: shop
    priority: 20
    trigger:
      events: [{event: search, conditions: [{field: query, comparison: contains, value: boot}]}]
    action: content
    title: Between two sizes?
    text: Go half a size up for hiking socks. If the boots do not fit, the exchange is free.
    button: See the Moorland boot
    link: /demo/products/moorland-boot
    goal: shop-purchase
  - id: shop-newsletter-lead
    name: Newsletter subscription
    site: demo
    division: shop
    trigger:
      events: [{event: formSubmit, conditions: [{field: form, value: newsletter}]}]
    action: lead
    dataAction: crm-create-lead
    inputs:
      - {input: email, source: email}
      - {input: source, source: actionMap}
      - {input: segments, source: segments}
      - {input: score, source: score}
    goal: shop-purchase
