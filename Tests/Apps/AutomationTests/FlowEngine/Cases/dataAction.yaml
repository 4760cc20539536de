name: A failure clears the earlier result
steps:
  - {id: find, type: dataAction, action: crm, inputs: {key: a}, saveAs: crm, failure: again}
  - {id: again, type: menu, text: "Level [{{crm.level}}]", options: [{label: Again, next: find}], invalid: done}
  - {id: done, type: end}
tests:
  - name: The last given result repeats
    replies: [Again, Again]
    results: [{step: find, value: {level: Gold}}, {step: find, exit: failure}]
    expect: {says: ["[Gold]", "[]", "[]"]}
  - {name: No result, expect: {}}
failures: ["No result: the step find needs a given result"]
---
name: Broken contracts
steps:
  - {id: a, type: dataAction, action: crm, inputs: {kye: a, count: many}, saveAs: crm, failure: b}
  - {id: b, type: dataAction, action: crm, inputs: {key: 007, count: "{{crm.levle}}"}, failure: done}
  - {id: done, type: end}
findings:
  - contract /steps/0/inputs/kye the data action "crm" has no input "kye"; did you mean "key"?
  - contract /steps/0/inputs/count must be a whole number
  - contract /steps/0/inputs the data action "crm" needs the input "key"
  - 'unknownVariable /steps/1/inputs/count line 1, column 3: crm has no field "levle"; did you mean "level"?'
  - contract /steps/1/inputs/key must be a text
