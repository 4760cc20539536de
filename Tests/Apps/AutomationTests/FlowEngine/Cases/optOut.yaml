name: The flow continues after an opt-out
steps:
  - {id: stop, type: optOut, failure: sorry}
  - {id: stopped, type: end}
  - {id: sorry, type: end}
tests:
  - {name: Recorded, expect: {path: [stop, stopped]}}
  - {name: Withheld number, results: [{step: stop, exit: failure}], expect: {path: [stop, sorry]}}
