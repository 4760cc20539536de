# Fernway's workforce management and performance. `tandemctl dev --sample` loads this once the users exist. It then imports
# sample-shop-volumes.csv as the history of the last four weeks, and publishes a schedule for this week and the next.
# Only two queues are planned, because each planning group needs an agent of its own whenever it has contacts.
#
# After a change: tandemctl apply -f cluster-config/sample-shop-workforce.yaml --server http://127.0.0.1:8080

businessUnits:
  - {id: shop, name: Fernway, division: shop, timeZone: Europe/London}

managementUnits:
  - id: shop-team
    name: Fernway team
    division: shop
    businessUnit: shop
    agents: [alex, sam, noor]
    trading: {enabled: true}

serviceGoals:
  - {id: shop-chat, name: 80 % in a minute, division: shop, answeredPercent: 80, withinSeconds: 60}
  - {id: shop-three-days, name: 90 % in three days, division: shop, answeredPercent: 90, withinSeconds: 259200}

planningGroups:
  - id: shop-chats
    name: Support chats
    division: shop
    businessUnit: shop
    serviceGoal: shop-chat
    queue: shop-support
    mediaType: chat
    concurrency: 3
    patienceSeconds: 240
    hours:
      - {days: &weekdays [monday, tuesday, wednesday, thursday, friday], from: "08:00", to: "18:00"}
      - {days: [saturday], from: "10:00", to: "14:00"}
  - id: shop-tasks
    name: Back office
    division: shop
    businessUnit: shop
    serviceGoal: shop-three-days
    queue: shop-back-office
    mediaType: workitem
    hours: [{days: *weekdays, from: "09:00", to: "15:00"}]

workPlans:
  - id: shop-full-time
    name: Full time
    division: shop
    managementUnit: shop-team
    agents: [alex, sam]
    minimumWeeklyPaidHours: 32
    maximumWeeklyPaidHours: 42
    maximumConsecutiveDays: 6
    minimumHoursBetweenShifts: 11
    shifts:
      - name: Weekday
        days: *weekdays
        earliestStart: "08:00"
        latestStart: "11:00"
        minimumPaidMinutes: 390
        maximumPaidMinutes: 480
        activities:
          - &break {code: break, minutes: 15, earliestMinute: 90, latestMinute: 150}
          - {code: meal, minutes: 30, earliestMinute: 210, latestMinute: 300}
      - {name: Saturday, days: [saturday], earliestStart: "10:00", minimumPaidMinutes: 240}
  - id: shop-part-time
    name: Part time
    division: shop
    managementUnit: shop-team
    agents: [noor]
    minimumWeeklyPaidHours: 20
    maximumWeeklyPaidHours: 30
    shifts:
      - {days: *weekdays, earliestStart: "09:00", latestStart: "11:00", minimumPaidMinutes: 240, maximumPaidMinutes: 360, activities: [*break]}

# One agent a day gets time off at once. The next goes on the waiting list.
timeOffLimits:
  - {id: shop-one-a-day, name: One agent a day, division: shop, hoursPerDay: 8}

timeOffPlans:
  - {id: shop-leave, name: Annual leave, division: shop, managementUnit: shop-team, limit: shop-one-a-day, automatic: true, daysAhead: 1}

gamificationProfiles:
  - id: shop-points
    name: Fernway team
    division: shop
    timeZone: Europe/London
    members: {include: {divisions: [shop]}}
    objectives:
      - {metric: handled, bands: [{atLeast: 10, points: 100}, {atLeast: 3, points: 50}, {points: 10}]}
      - {metric: averageHandleSeconds, bands: [{atMost: 300, points: 100}, {atMost: 400, points: 50}, {points: -10}]}
      - {metric: adherence, bands: [{atLeast: 90, points: 100}, {atLeast: 75, points: 50}]}

learningModules:
  - id: shop-returns
    name: Handling a return
    description: What to check and what to tell the customer. It takes five minutes.
    division: shop
    timeZone: Europe/London
    published: true
    dueDays: 14
    rule: {include: {skills: [returns]}}
    content:
      - title: The rules
        text: Customers can return unused gear within **60 days**. An exchange for another size is free, and so is every return by a gold member.
      - title: In the conversation
        text: |
          1. Ask for the order number, which starts with FW-.
          2. Offer an exchange or a repair before a refund.
          3. Say what happens next, and wrap up with *Return or exchange started*.
    questions:
      - {text: "For how long can a customer return gear?", options: [14 days, 30 days, 60 days], correct: 2}
      - {text: "What do you ask for first?", options: [The order number, The card number], correct: 0}
