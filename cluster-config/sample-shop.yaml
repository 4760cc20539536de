# Fernway, the demo shop for outdoor gear. `tandemctl dev --sample` loads this after sample-centre.yaml.
# The simulated morning never uses these queues, so a visitor's chat reaches the person who signed in as alex or sam.
# Both agents are in both queues and have every skill, and the service lines are always open.
#
# After a change: tandemctl apply -f cluster-config/sample-shop.yaml --server http://127.0.0.1:8080

skills:
  - {id: orders, name: Orders, kind: skill}
  - {id: returns, name: Returns, kind: skill}
  - {id: gear-advice, name: Gear advice, kind: skill}

agents:
  - id: alex
    name: Alex Rivera
    division: shop
    skills: [{skill: orders, proficiency: 5}, {skill: returns, proficiency: 4}, {skill: gear-advice, proficiency: 3}]
    utilization: &utilization
      media:
        email: {maximum: 3, mayBeInterruptedBy: [chat, message], afterContactWorkBlocks: slot}
        chat: {maximum: 3, mayBeInterruptedBy: [message], afterContactWorkBlocks: slot}
        message: {maximum: 4, mayBeInterruptedBy: [chat], afterContactWorkBlocks: slot}
  - id: sam
    name: Sam Okafor
    division: shop
    skills: [{skill: orders, proficiency: 3}, {skill: returns, proficiency: 3}, {skill: gear-advice, proficiency: 5}]
    utilization: *utilization

wrapUpCodes:
  - {id: question-answered, name: Question answered}
  - {id: order-changed, name: Order changed}
  - {id: return-started, name: Return or exchange started}
  - {id: refund-issued, name: Refund issued}
  - {id: product-recommended, name: Product recommended}
  - {id: order-placed, name: Order placed}
  - {id: follow-up-needed, name: Follow-up needed}
  - {id: customer-left, name: Customer left}

queues:
  - id: shop-support
    name: Fernway support
    division: shop
    mediaTypes: [chat, message, email]
    evaluation: allSkills
    alertSeconds: {chat: 60, message: 60, email: 60}
    afterContactWork: {kind: mandatory}
    wrapUpCodes: [question-answered, order-changed, return-started, refund-issued, follow-up-needed, customer-left]
    routing: {stages: {lastAgent: {waitSeconds: 5}}}
    assumedHandleSeconds: {chat: 240, message: 240}
    serviceLevel: {chat: {percent: 80, seconds: 60}, message: {percent: 80, seconds: 300}}
  - id: shop-sales
    name: Fernway gear advice
    division: shop
    mediaTypes: [chat, message]
    evaluation: allSkills
    alertSeconds: {chat: 60, message: 60}
    afterContactWork: {kind: mandatory}
    wrapUpCodes: [product-recommended, order-placed, question-answered, follow-up-needed, customer-left]
    routing: {stages: {lastAgent: {waitSeconds: 5}}}
    assumedHandleSeconds: {chat: 360, message: 360}
    serviceLevel: {chat: {percent: 80, seconds: 60}, message: {percent: 80, seconds: 300}}

members:
  - {queue: shop-support, agents: [alex, sam]}
  - {queue: shop-sales, agents: [alex, sam]}

serviceLines:
  - id: shop-orders
    name: Fernway orders and delivery
    division: shop
    queue: shop-support
    skills: [{skill: orders, minimumProficiency: 2}]
    emergency: &emergency
      active: false
      action: {kind: message, text: We cannot answer right now. Please try again later.}
  - id: shop-returns
    name: Fernway returns and repairs
    division: shop
    queue: shop-support
    skills: [{skill: returns, minimumProficiency: 2}]
    emergency: *emergency
  - id: shop-advice
    name: Fernway gear advice
    division: shop
    queue: shop-sales
    skills: [{skill: gear-advice, minimumProficiency: 2}]
    emergency: *emergency

# The matching treatment with the lowest order applies. A typed email address gets none: a visitor must have signed in.
# A deployment that has a flow does not send the greetings.
treatments:
  - id: shop-gold
    name: Fernway gold members
    order: 0
    queues: [shop-support, shop-sales]
    conditions: [{fact: segment, isOneOf: [gold]}]
    priority: 5
    messageTemplate: Welcome back to Fernway. We have moved you up in the queue.
    agentMessage: Gold member. Returns and express delivery are free.
  - id: shop-new
    name: Fernway first-time customers
    order: 0
    queues: [shop-support, shop-sales]
    conditions: [{fact: segment, isOneOf: [new]}]
    messageTemplate: Thank you for choosing Fernway. One of our team will be with you shortly.
    agentMessage: First order with Fernway. Mention the 60-day returns and the repair service.

eventTypes:
  - {id: order.shipped, purpose: Answer questions about deliveries, keepDays: 730}
  - {id: order.delivered, purpose: Answer questions about deliveries, keepDays: 730}
  - {id: return.requested, purpose: Answer questions about returns, keepDays: 730}
  - {id: cart.abandoned, purpose: Help with an unfinished purchase, keepDays: 30}

# These leave out the back office, whose tasks wait for hours by design.
queueThresholds:
  - id: long-wait
    name: Long wait
    metric: longestWaitSeconds
    warning: 60
    critical: 180
    queues: &live [north-sales, north-service, north-technical, north-post, south-sales, south-service, south-claims, south-digital, shop-support, shop-sales]
  - {id: service-level, name: Service level, metric: serviceLevelPercent, warning: 80, critical: 60, queues: *live}
  - {id: shop-backlog, name: Fernway backlog, division: shop, metric: waiting, warning: 3, critical: 10, queues: [shop-support, shop-sales]}

# The base URL `sample` stands for the small CRM that the demo serves itself. Its records are at /demo/crm?contact=c-1001.
integrations:
  - {id: fernway-crm, name: Fernway CRM, division: shop, baseUrl: sample}

dataActions:
  - id: crm-find-contact
    name: Find a contact
    description: Searches by email address, phone number or account number.
    division: shop
    integration: fernway-crm
    inputs: [{name: email, required: false}, {name: phone, required: false}, {name: account, required: false}]
    rest:
      path: /contacts
      query:
        - {name: email, value: "{{input.email}}"}
        - {name: phone, value: "{{input.phone}}"}
        - {name: account, value: "{{input.account}}"}
    outputs:
      - {name: count, type: integer, value: size(body.contacts)}
      - {name: matches, type: list, value: 'body.contacts.map(c, {"id": c.id, "name": c.name, "level": c.level, "url": c.url})'}
      - {name: id, required: false, value: "output.count == 1 ? body.contacts[0].id : null"}
      - {name: name, required: false, value: "output.count == 1 ? body.contacts[0].name : null"}
      - {name: firstName, required: false, value: "output.count == 1 ? body.contacts[0].name.split(' ')[0] : null"}
      - {name: level, required: false, value: "output.count == 1 ? body.contacts[0].level : null"}
      - {name: account, required: false, value: "output.count == 1 ? body.contacts[0].account : null"}
      - {name: skills, type: list, required: false, value: "output.count == 1 ? body.contacts[0].skills : null"}
      - {name: agents, type: list, required: false, value: "output.count == 1 ? body.contacts[0].?agents.orValue([]) : null"}
      - {name: lastOrder, required: false, value: "output.count == 1 ? body.contacts[0].orders[0].id : null"}
      - {name: url, required: false, value: "output.count == 1 ? body.contacts[0].url : null"}
  - id: crm-get-order
    name: Look up an order
    description: Returns the items and delivery status of an order, such as FW-23881.
    division: shop
    integration: fernway-crm
    inputs: [{name: order}]
    rest: {path: "/orders/{{input.order.trim()}}", acceptedStatuses: [404]}
    outputs:
      - {name: found, type: boolean, value: status == 200}
      - {name: items, required: false, value: body.items}
      - {name: status, required: false, value: "output.found ? body.status : null"}
      - {name: total, required: false, value: body.total}
      - {name: agents, type: list, required: false, value: body.agents}
  - id: crm-create-case
    name: Create a case
    description: Opens a case on a contact's record.
    division: shop
    integration: fernway-crm
    inputs: [{name: contactId}, {name: subject}]
    rest: {method: POST, path: /cases, body: '{"contactId": "{{input.contactId}}", "subject": "{{input.subject}}"}'}
    outputs: [{name: caseId, value: body.id}]

screenPops:
  - id: fernway-crm
    name: Fernway CRM
    division: shop
    queues: [shop-support, shop-sales]
    url: "/demo/crm?contact={{attributes.crmId}}"
    details: [{label: Level, value: "{{attributes.tier}}"}]

agentScripts:
  - id: order-help
    name: Help with an order
    division: shop
    queues: [shop-support]
    pages:
      - id: order
        title: Find the order
        blocks:
          - {type: text, text: "Greet {{customer.?firstName.orValue('the customer')}}, and ask which order this is about."}
          - {type: notice, when: "attributes.tier == 'Gold'", text: Gold members get replacements by express at no charge.}
          - type: field
            name: order
            label: Order number
            hint: Such as FW-23881.
            required: true
            check: "value.matches('^FW-[0-9]{5}$')"
            message: Enter FW- and five digits.
          - {type: button, name: lookUp, label: Look up, action: crm-get-order, inputs: {order: "{{fields.order}}"}}
          - {type: notice, when: results.lookUp.found == false, text: There is no such order. Ask for the number again.}
          - {type: data, label: Items, text: "{{results.lookUp.items}}"}
          - {type: data, label: Status, text: "{{results.lookUp.status}}"}
          - {type: button, name: report, label: Report a problem, when: results.lookUp.found, page: problem}
      - id: problem
        title: Record the problem
        blocks:
          - {type: field, name: problem, label: Problem, input: choice, options: [Not delivered, Damaged, Wrong size], required: true}
          - {type: field, name: wantedSize, label: Size wanted, when: "fields.problem == 'Wrong size'", required: true}
          - {type: notice, when: "!has(attributes.crmId)", text: A case needs a CRM contact. Write an internal note instead.}
          - type: button
            name: newCase
            label: Create case
            when: has(attributes.crmId)
            action: crm-create-case
            inputs: {contactId: "{{attributes.crmId}}", subject: "{{fields.order}}: {{fields.problem}} {{fields.wantedSize}}"}
            page: confirm
      - id: confirm
        title: Confirm
        blocks:
          - {type: text, text: "Give the customer the case number {{results.newCase.caseId}}. We reply within one working day."}
          - {type: link, label: Open the record, url: "/demo/crm?contact={{attributes.crmId}}"}

standardResponses:
  - id: greeting
    name: Greeting
    shortcut: hi
    division: shop
    keywords: [hello, welcome]
    text: "Hi {{customer.firstName}}, this is {{agent.firstName}} from Fernway. How can I help?"
  - id: one-moment
    name: One moment
    shortcut: wait
    division: shop
    keywords: [hold, checking]
    text: "Thanks, {{customer.firstName}}. Give me a minute or two while I look into that."
  - id: order-number
    name: Ask for the order number
    shortcut: order
    division: shop
    text: Could you send me your order number? It starts with FW- and is at the top of your confirmation email.
  - id: delivery-times
    name: Delivery times
    shortcut: delivery
    division: shop
    keywords: [shipping, express, tracking]
    text: >-
      Standard delivery takes two to four working days. Express orders placed before 2 pm arrive on the next working day.
      We email you a tracking link as soon as the parcel leaves our warehouse.
  - id: late-parcel
    name: Late parcel
    shortcut: late
    division: shop
    keywords: [delay, lost, tracking]
    text: >-
      I'm sorry that your parcel is late, {{customer.firstName}}. I'll ask the carrier to trace it.
      If it hasn't arrived in two working days, we'll send a replacement by express at no cost.
  - id: invoice-copy
    name: Copy of an invoice
    shortcut: invoice
    division: shop
    keywords: [receipt, VAT, billing]
    text: You can download each invoice under Account > Orders. I can also attach a copy here if you like.
  - id: start-return
    name: Start a return
    shortcut: return
    division: shop
    keywords: [label, send back]
    text: >-
      You can return unused gear within 60 days. I'll email you a prepaid label: pack the item with its tags
      and hand it in at any parcel shop.
  - id: refund-timing
    name: When a refund arrives
    shortcut: refund
    division: shop
    keywords: [money, payment]
    text: >-
      We refund your original payment method within two days of receiving the return.
      Your bank may need up to five more working days to show it.
  - id: repair
    name: Warranty and repairs
    shortcut: repair
    division: shop
    keywords: [broken, damaged, zip, pole]
    text: >-
      Sorry to hear that, {{customer.firstName}}. Could you send a photo of the damage here?
      We repair faults in materials or workmanship free of charge for five years.
  - id: boot-size
    name: Choosing a boot size
    shortcut: size
    division: shop
    keywords: [fit, shoes, exchange]
    text: >-
      For hiking boots, go half a size up from your everyday shoes and try them indoors with your hiking socks.
      If they don't fit, the exchange is free.
  - id: waterproof-care
    name: Washing waterproof clothing
    shortcut: care
    division: shop
    keywords: [jacket, rain, reproof]
    text: >-
      Close the zips and wash at 30 °C with a technical wash, without fabric softener.
      Twenty minutes in the dryer on low heat restores the water-repellent finish.
  - id: handover
    name: Handing over to a colleague
    shortcut: transfer
    division: shop
    keywords: [specialist]
    text: >-
      A colleague knows more about this than I do, {{customer.firstName}}, so I'll pass you on.
      They can read our conversation, so you won't have to repeat anything.
  - id: goodbye
    name: Goodbye
    shortcut: bye
    division: shop
    keywords: [thanks, close]
    text: "Thanks for getting in touch, {{customer.firstName}}. Enjoy the trail! {{agent.firstName}}, {{queue.name}}"

macros:
  - id: refund-done
    name: Refund issued
    description: Confirms the refund, and finishes the conversation.
    division: shop
    actions:
      - {type: reply, response: refund-timing}
      - {type: note, text: "Refund confirmed by {{agent.name}}."}
      - {type: end, wrapUpCode: refund-issued}
  - id: wait-for-order-number
    name: Wait for the order number
    description: Asks for it, and snoozes until the reply, at most for a day.
    division: shop
    actions: [{type: reply, response: order-number}, {type: snooze, minutes: 1440}]

awayReasons:
  - {id: warehouse, name: In the warehouse, presence: away, limitMinutes: 20, division: shop}
  - {id: huddle, name: Team huddle, presence: meeting, limitMinutes: 15, division: shop}

rulesSchemas:
  - id: shop-routing
    name: Fernway routing
    division: shop
    attributes:
      - {name: topic, type: enum, values: [orders, returns, advice], default: orders}
      - {name: level, type: enum, values: [Gold, Standard, New, Unknown], default: Unknown}
      - {name: queue, type: queue}
      - {name: skill, type: skill}
      - {name: priority, type: integer, minimum: 0, maximum: 10}

decisionTables:
  - id: shop-routing
    name: Fernway routing
    description: Chooses queue, skill and priority from the topic and the level in the CRM.
    division: shop
    schema: shop-routing
    inputs: [{attribute: topic}, {attribute: level}]
    outputs: [{attribute: queue}, {attribute: skill}, {attribute: priority}]
    rows:
      - {when: [orders, Gold], then: [shop-support, orders, "5"], note: Gold members go first}
      - {when: [orders, not(Gold)], then: [shop-support, orders, "0"]}
      - {when: [returns, Gold], then: [shop-support, returns, "5"]}
      - {when: [returns, not(Gold)], then: [shop-support, returns, "0"]}
      - {when: [advice, Gold], then: [shop-sales, gear-advice, "5"]}
      - {when: [advice, New], then: [shop-sales, gear-advice, "2"], note: Help with the second purchase}
      - {when: [advice, "Standard, Unknown"], then: [shop-sales, gear-advice, "0"]}
    testCases:
      - {name: A gold member returns boots, inputs: {topic: returns, level: Gold}, expected: [{skill: returns, priority: 5}]}
      - {name: A stranger wants advice, inputs: {topic: advice}, expected: [{queue: shop-sales, priority: 0}]}

flows:
  - id: shop-welcome
    name: Fernway welcome
    description: Finds the visitor in the CRM, routes by a decision table, and prefers the CRM's agents.
    division: shop
    inputs: [topic]
    steps:
      - {id: find-contact, type: dataAction, action: crm-find-contact, inputs: {email: "{{customer.email}}"}, saveAs: crm, failure: unknown}
      - {id: one-match, type: branch, cases: [{when: crm.count == 1, next: known}], next: unknown}
      - {id: known, type: outcome, name: Found in the CRM, result: success}
      - id: is-proved
        type: branch
        cases: [{when: customer.verified == true, next: welcome-back}]
        next: welcome
        note: Anyone can type an address. Only a visitor who has signed in gets the customer's name, level and agents.
      - {id: welcome-back, type: say, text: "Welcome back to Fernway, {{crm.firstName}}. One of our team will be with you shortly.", next: attach-record}
      - {id: unknown, type: outcome, name: Found in the CRM, result: failure}
      - {id: welcome, type: say, text: Thank you for choosing Fernway. One of our team will be with you shortly.}
      - id: attach-record
        type: set
        attributes:
          crmId: "{{crm.id}}"
          customerName: "{{crm.name}}"
          tier: "{{crm.level}}"
          crmMatches: "{{crm.count in [null, 0, 1] ? null : crm.matches}}"
      - id: choose-route
        type: decisionTable
        table: shop-routing
        inputs: {topic: "{{topic}}", level: "{{customer.verified == true ? crm.level : null}}"}
        saveAs: route
        noMatch: to-support
        failure: to-support
      - id: to-team
        type: transfer
        queue: "{{route.queue}}"
        priority: "{{route.priority}}"
        skills: ["{{route.skill}}"]
        preferredAgents: ["{{customer.verified == true ? crm.agents : null}}"]
      - {id: to-support, type: transfer, queue: shop-support}
    tests:
      - name: A typed address gets neither the name nor the priority
        context: {customer: {verified: false}}
        results: [{step: find-contact, value: {count: 1, id: c-1001, name: Maya Lindqvist, firstName: Maya, level: Gold}}]
        expect: {says: [Thank you], priority: 0, status: transferred}
      - name: A gold member who has signed in is greeted by name
        context: {customer: {verified: true}}
        inputs: {topic: returns}
        results: [{step: find-contact, value: {count: 1, id: c-1001, name: Maya Lindqvist, firstName: Maya, level: Gold}}]
        expect: {says: [Maya], attributes: {crmId: c-1001}, status: transferred}
      - name: The CRM's agents are preferred for a member who has signed in
        context: {customer: {verified: true}}
        results: [{step: find-contact, value: {count: 1, agents: [{username: sam, score: 60}, {username: alex}]}}]
        expect: {preferredAgents: [{agent: alex, score: 100}, {agent: sam, score: 60}]}
      - name: The CRM is down
        inputs: {topic: advice}
        results: [{step: find-contact, exit: failure}]
        expect: {says: [Thank you], status: transferred}
  - id: shop-tracking
    name: Fernway order tracking
    description: Answers a question about a delivery without an agent.
    division: shop
    steps:
      - {id: order-number, type: ask, text: "What is your order number? Try FW-23881.", saveAs: number, invalid: person, timeout: goodbye}
      - {id: get-order, type: dataAction, action: crm-get-order, inputs: {order: "{{number}}"}, saveAs: order, failure: person}
      - {id: exists, type: branch, cases: [{when: order.found, next: status}]}
      - {id: not-found, type: say, text: I could not find that order., next: anything-else}
      - {id: status, type: say, text: "{{order.items}}: {{order.status}}"}
      - id: anything-else
        type: menu
        text: Can I help with anything else?
        options:
          - {label: That is all, keywords: ["no", thanks], next: solved}
          - {label: Another order, keywords: [order], next: order-number}
          - {label: Talk to a person, keywords: [agent, human, person], next: person}
        invalid: person
        timeout: goodbye
      - {id: solved, type: outcome, name: Solved without an agent, result: success}
      - {id: rating, type: survey, name: Satisfaction, text: "How did I do, from 1 (badly) to 5 (very well)?"}
      - {id: goodbye, type: say, text: Thank you. Enjoy the trail!}
      - {id: end, type: end}
      - {id: person, type: outcome, name: Solved without an agent, result: failure}
      - {id: hand-over, type: callFlow, flow: shop-welcome, inputs: {topic: orders}, next: end}
  - id: shop-advice-waiting
    name: Fernway advice, while waiting
    description: Tells the place in the queue, and asks what the agent would ask first.
    kind: waiting
    division: shop
    steps:
      - {id: position, type: say, text: "You are number {{wait.position}} in the queue for gear advice."}
      - id: trip
        type: menu
        text: While you wait, what kind of trip are you planning?
        options: [{label: A day hike}, {label: Several days}, {label: A winter trip}]
        saveAs: trip
        retries: 0
        timeoutSeconds: 120
        invalid: pause
      - {id: remember, type: set, attributes: {trip: "{{trip}}"}}
      - {id: thanks, type: say, text: Thank you. Your adviser will see that.}
      - {id: pause, type: wait, seconds: 180}
      - {id: raise, type: changeRouting, priority: 10}
      - {id: patience, type: say, text: "Thank you for your patience. You are number {{wait.position}}."}
      - {id: end, type: end}
    tests:
      - {name: The agent gets the answer, replies: [Several days], expect: {attributes: {trip: Several days}, priority: 10}}
  - id: shop-advice-survey
    name: Fernway advice, after the agent
    description: Asks for a score, and after a low one for the reason.
    kind: afterAgent
    division: shop
    steps:
      - {id: rating, type: survey, name: Satisfaction, text: "How helpful was {{agent.name}}, from 1 to 5?", saveAs: score, invalid: end}
      - {id: is-low, type: branch, cases: [{when: score <= 2, next: reason}], next: thanks}
      - {id: reason, type: ask, text: We are sorry. What could we have done better?, saveAs: reason, invalid: end}
      - {id: thanks, type: say, text: Thank you. Enjoy the trail!}
      - {id: end, type: end}
    tests:
      - {name: A low score, replies: ["2", It took too long], expect: {path: [rating, is-low, reason, thanks, end]}}

queueFlows:
  - {id: shop-sales, name: Fernway gear advice, division: shop, queue: shop-sales, waitingFlow: shop-advice-waiting, afterAgentFlow: shop-advice-survey}

# swaks --server 127.0.0.1:2525 --from kim@example.org --to help@fernway.example --body "Where is my tent?"
# The mailbox has no outgoing server, so no mail leaves the sample.
mailboxes:
  - id: shop-help
    name: Fernway help
    division: shop
    address: help@fernway.example
    # This host stands for the sample's own server, which delivers nothing and shows each email at /demo/mail.
    smtp: {host: sample}
    routing:
      queue: shop-support
      keywordRules: [{keywords: [refund, return], category: Returns, skills: [{skill: returns}]}]

webDeployments:
  - id: demo
    name: Fernway live chat
    mode: chat
    division: shop
    allowedOrigins: [self]
    flow: shop-welcome
    title: Chat with Fernway
    welcomeMessage: Hi! Ask us about an order, a return or the right gear for your next trip.
    color: "#1f6b4a"
    coBrowse: {allowControl: true}
    askRating: true
    topics:
      - {id: orders, label: Orders and delivery, serviceLine: shop-orders}
      - {id: returns, label: Returns and repairs, serviceLine: shop-returns}
      - {id: advice, label: Gear advice, serviceLine: shop-advice}
  - id: demo-messaging
    name: Fernway messaging
    mode: messaging
    division: shop
    allowedOrigins: [self]
    title: Message Fernway
    welcomeMessage: Leave us a message. You can close this page and come back for our reply.
    color: "#1f6b4a"
    coBrowse: {allowControl: true}
    askRating: true
    topics:
      - {id: orders, label: Orders and delivery, serviceLine: shop-orders}
  - id: demo-tracking
    name: Fernway order tracking
    division: shop
    allowedOrigins: [self]
    flow: shop-tracking
    title: Track your order
    welcomeMessage: Say hello, and our assistant will find your parcel.
    color: "#1f6b4a"
    coBrowse: {allowControl: true}
    askRating: true
    askName: false
    askEmail: false
    topics:
      - {id: orders, label: Orders and delivery, serviceLine: shop-orders}
