name: Success is the default
steps:
  - {id: a, type: outcome, name: greeted}
  - {id: b, type: outcome, name: paid, result: failure}
  - {id: done, type: end}
tests: [{name: Both, expect: {outcomes: {greeted: success, paid: failure}}}]
---
name: A start is a failure until a success follows
steps:
  - {id: a, type: outcome, name: paid, result: start}
  - {id: b, type: outcome, name: served, result: start}
  - {id: c, type: outcome, name: served}
  - {id: done, type: end}
tests: [{name: Both, expect: {outcomes: {paid: failure, served: success}}}]
