name: The flow continues after a message
inputs: [team]
steps:
  - {id: record, type: voicemail, queue: "{{team}}", failure: sorry}
  - {id: recorded, type: end}
  - {id: sorry, type: end}
tests:
  - {name: Recorded, inputs: {team: help}, expect: {path: [record, recorded]}}
  - {name: Refused, inputs: {team: help}, results: [{step: record, exit: failure}], expect: {path: [record, sorry]}}
  - {name: No queue, expect: {path: [record, sorry]}}
