# Fernway's campaigns, which are off until you start them. `tandemctl dev --sample` loads this after sample-shop-phone.yaml,
# and then imports sample-shop-contacts.csv and sample-shop-do-not-contact.csv.
#
# Nobody can be reached: the contacts have numbers and domains that are reserved for fiction, the only route covers just those
# numbers, and its trunk is disabled. The contacts are in three time zones, so that some are callable at any hour.
#
# After a change: tandemctl apply -f cluster-config/sample-shop-outbound.yaml --server http://127.0.0.1:8080

queues:
  - id: shop-outbound
    name: Fernway campaigns
    division: shop
    mediaTypes: [voice]
    # An answered call cannot wait for an agent to accept it.
    autoAnswer: true
    afterContactWork: {kind: mandatory}
    wrapUpCodes: [order-placed, product-recommended, follow-up-needed, do-not-call]

wrapUpCodes:
  - {id: do-not-call, name: Do not call again}

members:
  - {queue: shop-outbound, agents: [alex, sam]}

# The dialer skips a number that has no route, even for a preview.
trunks:
  - {id: no-carrier, name: No carrier, host: carrier.invalid, authentication: address, addresses: [192.0.2.1], enabled: false}

numberPlans:
  - {id: fictional, name: Fictional numbers, pattern: '\+447700900\d{3}|\+120655501\d\d|\+6125550\d{4}', order: 0}

outboundRoutes:
  - {id: fictional, name: Fictional numbers, plans: [fictional], trunks: [no-carrier], divisions: [shop]}

contactLists:
  - id: shop-customers
    name: Fernway customers
    division: shop
    country: GB
    timeZone: Europe/London
    columns:
      - {name: id, type: key, heading: Customer number}
      - {name: firstName, heading: First name}
      - {name: lastName, heading: Last name}
      - {name: phone, type: phone, heading: Phone}
      - {name: email, type: email, heading: Email}
      - {name: timeZone, type: timeZone, heading: Time zone}
      - {name: lastPurchase, heading: Last purchase}
      - {name: spent, type: number, heading: Spent}

doNotContactLists:
  - {id: shop-opt-outs, name: Fernway opt-outs, division: shop, country: GB}

callableTimes:
  - id: shop-daytime
    name: Daytime
    division: shop
    windows:
      - {days: [monday, tuesday, wednesday, thursday, friday, saturday, sunday], from: "08:00", to: "20:00"}

campaignRuleSets:
  - id: shop-rules
    name: Fernway call rules
    division: shop
    rules:
      - {name: Preview the best customers, when: beforeAttempt, condition: spent >= 1000, action: preview}
      - {name: Follow up tomorrow, when: afterWrapUp, condition: attempt.wrapUpCode == 'follow-up-needed', action: retry, minutes: 1440}
      - {name: Opt out, when: afterWrapUp, condition: attempt.wrapUpCode == 'do-not-call', action: doNotContact}

notificationTemplates:
  - id: shop-gear-check
    name: Free gear check
    division: shop
    subject: A free check for your {{lastPurchase}}
    text: Hello {{firstName}}, bring your {{lastPurchase}} to any Fernway shop this month for a free check.

campaigns:
  - id: shop-renewals
    name: Membership renewals
    division: shop
    list: shop-customers
    queue: shop-outbound
    dialing: {mode: preview, callerId: "+442079460000", callerName: Fernway}
    sort: [{column: spent, descending: true}]
    optOutList: shop-opt-outs
    callableTimes: shop-daytime
    ruleSet: shop-rules
  - id: shop-spring-sale
    name: Spring sale
    division: shop
    list: shop-customers
    queue: shop-outbound
    dialing:
      mode: predictive
      callerId: "+442079460000"
      callerName: Fernway
      abandonMessage: This was Fernway, about our spring sale. You can reach us on 020 7946 0000.
    filter: spent >= 100
    limits: {perContact: 2, perDay: 1}
    optOutList: shop-opt-outs
    callableTimes: shop-daytime
    ruleSet: shop-rules
  # It starts once the mailbox has an outgoing server and a sending domain.
  - id: shop-gear-check
    name: Free gear check
    division: shop
    list: shop-customers
    queue: shop-support
    messaging: {account: mailboxes/shop-help, template: shop-gear-check}
    optOutList: shop-opt-outs
