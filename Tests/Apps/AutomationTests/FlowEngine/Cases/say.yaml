name: Templates are filled once, and empty messages are skipped
steps:
  - {id: empty, type: say, text: "{{customer.email}}"}
  - {id: hello, type: say, text: "Hello {{customer.name}}, it is {{now.getHours()}} o'clock."}
  - {id: done, type: end}
tests:
  - name: A name that looks like a template
    context: {customer: {name: "{{1 + 1}}"}, now: "2026-01-05T10:00:00+01:00"}
    expect: {path: [empty, hello, done], says: ["Hello {{1 + 1}}, it is 9 o'clock."], status: ended}
---
name: An error without a failure path ends the run
steps:
  - {id: hello, type: say, text: "{{conversation.attributes.order}}"}
  - {id: done, type: end}
tests: [{name: Missing, expect: {}}]
failures: ["Missing: the flow failed at hello: text: line 1, column"]
