# Fernway's back office. `tandemctl dev --sample` loads this after sample-shop.yaml, and then captures the tasks in sample-tasks.
# Refunds are pushed to noor. Repairs wait in a workbin, from which any agent of the shop can take them.

skills:
  - {id: large-refunds, name: Large refunds, kind: skill}

agents:
  - id: noor
    name: Noor Haddad
    division: shop
    skills: [{skill: returns, proficiency: 5}, {skill: large-refunds, proficiency: 4}]

queues:
  - id: shop-back-office
    name: Fernway back office
    division: shop
    mediaTypes: [workitem]
    evaluation: allSkills
    alertSeconds: {workitem: 120}
    assumedHandleSeconds: {workitem: 420}

members:
  - {queue: shop-back-office, agents: [noor]}

schedules:
  - id: shop-workshop
    name: Fernway workshop hours
    timeZone: Europe/London
    openings:
      - {start: "2026-01-05T08:00", end: "2026-01-05T17:00", recurrence: "FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR"}

workbins:
  - {id: repairs, name: Repairs, division: shop}
  - {id: escalations, name: Escalations, division: shop, owner: {kind: supervisor}}

worktypes:
  - id: refund
    name: Refund
    description: Check a returned order and pay the money back.
    division: shop
    statuses:
      - {name: New, category: open}
      - {name: Checking, category: inProgress}
      - {name: Waiting for parcel, category: waiting}
      - {name: Refunded, category: closed}
      - {name: Rejected, category: closed}
    attributes:
      - {name: order, type: text, required: true}
      - {name: amount, label: Amount in EUR, type: number, required: true}
      - {name: reason, type: choice, choices: [Wrong size, Damaged, Not delivered, Changed mind]}
      - {name: customerName, label: Customer, type: text}
      - {name: level, type: choice, choices: [Gold, Standard, New, Guest], default: Guest}
      - {name: account, type: text}
    defaults: {queue: shop-back-office, dueSeconds: 432000, expirationSeconds: 7776000}
    slaSeconds: 172800
    dueSoonSeconds: 14400
    escalations:
      - {atPercentOfSla: 50, action: addPriority, priority: 10}
      - {atPercentOfSla: 90, action: moveToWorkbin, workbin: escalations}
    reprioritise:
      rules: [{dueWithinSeconds: 86400, addPriority: 5, everySeconds: 14400, maximum: 30}]
  - id: repair
    name: Repair
    description: Assess and repair gear that a customer has sent in.
    division: shop
    distribution: pull
    statuses:
      - {name: Received, category: open}
      - {name: On the bench, category: inProgress}
      - {name: Waiting for parts, category: waiting}
      - {name: Repaired, category: closed}
      - {name: Not repaired, category: closed}
    attributes:
      - {name: product, type: text, required: true}
      - {name: boughtOn, type: date}
      - {name: warranty, label: Under warranty, type: boolean}
      - {name: customerName, label: Customer, type: text}
      - {name: account, type: text}
    defaults: {queue: shop-back-office, workbin: repairs, dueSeconds: 1209600, expirationSeconds: 7776000}
    slaSeconds: 97200
    calendar: shop-workshop
    dueSoonSeconds: 86400
    escalations: [{atPercentOfSla: 80, action: alert}]
    reprioritise:
      rules: [{dueWithinSeconds: 259200, addPriority: 10}]

rulesSchemas:
  - id: shop-refunds
    name: Fernway refunds
    division: shop
    attributes:
      - {name: level, type: enum, values: [Gold, Standard, New, Guest]}
      - {name: amount, type: number}
      - {name: reason, type: enum, values: [Wrong size, Damaged, Not delivered, Changed mind], optional: true}
      - {name: addPriority, type: integer}
      - {name: businessValue, type: number}
      - {name: segment, type: string}
      - {name: category, type: string}
      - {name: slaSeconds, type: integer}
      - {name: skill, type: skill}

decisionTables:
  - id: shop-refunds
    name: Fernway refund classification
    description: Every matching row applies, from top to bottom.
    division: shop
    schema: shop-refunds
    hitPolicy: all
    inputs: [{attribute: level}, {attribute: amount}, {attribute: reason}]
    outputs:
      [{attribute: addPriority}, {attribute: businessValue}, {attribute: segment}, {attribute: category}, {attribute: slaSeconds}, {attribute: skill}]
    rows:
      - {when: ["-", "-", "-"], then: ["", "20", Standard, Return, "", ""]}
      - {when: [New, "-", "-"], then: ["10", "40", New, "", "", ""], note: A quick refund wins the second order}
      - {when: ["-", "-", "Damaged, Not delivered"], then: ["20", "", "", Complaint, "86400", ""]}
      - {when: [Gold, "-", "-"], then: ["50", "100", Gold, "", "14400", ""], note: Within four hours}
      - {when: ["-", ">= 300", "-"], then: ["5", "", "", "", "", large-refunds]}

capturePoints:
  - id: refunds
    name: Refund requests
    description: From the returns portal
    division: shop
    worktype: refund
    timeZone: Europe/London
    columns: [{column: Return no, field: externalTag}, {column: Subject, field: name}]
    lookups:
      - action: crm-find-contact
        inputs: {account: "{{attributes.account}}"}
        outputs: {name: customerName, level: level}
        timeoutSeconds: 10
    tables: [{table: shop-refunds}]
  - id: repairs
    name: Repair intake
    description: From the workshop's parcel list
    division: shop
    worktype: repair
    timeZone: Europe/London
    columns: [{column: Ticket, field: externalTag}, {column: Fault, field: name}]
    lookups:
      - action: crm-find-contact
        inputs: {account: "{{attributes.account}}"}
        outputs: {name: customerName, level: segment}
        timeoutSeconds: 10
        onFailure: hold

flows:
  - id: shop-late-task
    name: Late task
    description: Hands a valuable task that is past its due date to the supervisors, and moves any other forward.
    kind: workItem
    division: shop
    steps:
      - id: is-valuable
        type: branch
        cases: [{when: "item.businessValue != null && item.businessValue >= 200", next: escalate}]
        next: move-forward
      - {id: escalate, type: updateItem, workbin: escalations, next: done, failure: move-forward}
      - {id: move-forward, type: updateItem, priority: "{{item.priority + 20}}"}
      - {id: done, type: end}
    tests:
      - {name: Valuable, context: {item: {businessValue: 450}}, expect: {item: {workbin: escalations}}}
      - {name: Ordinary, context: {item: {priority: 5}}, expect: {item: {priority: 25}}}

triggers:
  - {id: late-tasks, name: Late tasks, division: shop, events: [due], condition: "!item.paused", flow: shop-late-task}
  - id: refund-cases
    name: Record refunds in the CRM
    division: shop
    events: [completed]
    worktypes: [refund]
    condition: has(item.attributes.account)
    dataAction: crm-create-case
    inputs: {contactId: "c-{{item.attributes.account}}", subject: "Order {{item.attributes.order}}: {{item.status}}"}
