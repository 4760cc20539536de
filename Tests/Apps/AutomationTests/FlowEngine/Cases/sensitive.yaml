name: Sensitive values reach data actions and validation
steps:
  - {id: pin, type: ask, text: PIN?, saveAs: pin, sensitive: true, invalid: done}
  - {id: find, type: dataAction, action: crm, inputs: {key: "{{pin}}"}, saveAs: crm, failure: done}
  - {id: again, type: ask, text: "{{crm.?level}}?", saveAs: second, sensitive: true, valid: answer == pin, invalid: done}
  - {id: done, type: end}
tests: [{name: Masked, replies: [12, 13, 12], results: [{step: find}], expect: {status: ended, variables: {pin: ••••}}}]
---
name: They reach nothing else, even if the checks are skipped
steps:
  - {id: pin, type: ask, text: PIN?, saveAs: pin, sensitive: true, invalid: find}
  - {id: find, type: dataAction, action: crm, inputs: {key: a}, saveAs: crm, failure: copy}
  - {id: copy, type: set, variables: {copy: ["{{pin}}"], record: "{{crm}}"}}
  - {id: decide, type: decisionTable, table: t, inputs: {key: "{{copy[0]}}"}, saveAs: route, noMatch: go, failure: go}
  - {id: go, type: transfer, queue: "{{record.card}}", skills: ["{{crm['ca' + 'rd']}}"], failure: choose}
  - {id: choose, type: branch, cases: [{when: pin == '1'}]}
  - {id: keep, type: set, attributes: {card: "{{crm.card}}"}}
  - {id: done, type: end}
tests: [{name: Refused, replies: [1], results: [{step: find}], expect: {}}]
findings:
  - sensitive /steps/3/inputs/key
  - sensitive /steps/4/queue
  - sensitive /steps/4/skills/0
  - sensitive /steps/5/cases/0/when
  - sensitive /steps/6/attributes/card
failures: ["Refused: the flow failed at choose: cases/0/when: a sensitive value cannot be used here"]
