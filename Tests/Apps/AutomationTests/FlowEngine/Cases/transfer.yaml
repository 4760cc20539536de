name: Computed routing
inputs: [queue, priority, skills]
steps:
  - {id: go, type: transfer, queue: "{{queue}}", priority: "{{priority}}", skills: [english, "{{skills}}"], failure: done}
  - {id: done, type: end}
tests:
  - name: Surplus skills
    inputs: {queue: gold, priority: "9", skills: [a, english, b, c, d, e, f]}
    expect: {status: transferred, queue: gold, priority: 9, skills: [english, a, b, c, d], attributes: {skillsDropped: "e, f"}}
  - {name: Skills in a text, inputs: {queue: gold, skills: "a; b,"}, expect: {skills: [english, a, b]}}
  - {name: No queue, expect: {status: ended}}
  - {name: Not an id, inputs: {queue: a/b}, expect: {status: ended}}
  - {name: Bad priority, inputs: {queue: gold, priority: 1.5}, expect: {status: ended}}
  - {name: Refused, inputs: {queue: gold}, results: [{step: go, exit: failure}], expect: {status: ended, queue: null}}
---
name: Routing that cannot work
division: shop
steps:
  - {id: a, type: transfer, queue: missing, priority: high, skills: [a, b, c, d, e, missing], failure: b}
  - {id: b, type: transfer, queue: foreign, failure: c}
  - {id: c, type: transfer, queue: help, skills: [french], failure: d}
  - {id: d, type: transfer, queue: help, skills: [english, german]}
findings:
  - unknownReference /steps/0/queue
  - unknownReference /steps/0/skills/5
  - schema /steps/0/priority
  - schema /steps/0/skills must have at most 5
  - division /steps/1/queue
  - unstaffedSkill /steps/2/skills/0
  - unstaffedSkill /steps/3/skills no member of the queue "help" has all
