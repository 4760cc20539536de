name: Special days count as closed unless they have a path
steps:
  - {id: hours, type: hours, serviceLine: main, closed: closed, emergency: alarm, failure: open}
  - {id: open, type: end}
  - {id: closed, type: end}
  - {id: alarm, type: end}
tests:
  - {name: Open, expect: {path: [hours, open]}}
  - {name: Holiday, results: [{step: hours, exit: holiday}], expect: {path: [hours, closed]}}
  - {name: Emergency, results: [{step: hours, exit: emergency}], expect: {path: [hours, alarm]}}
