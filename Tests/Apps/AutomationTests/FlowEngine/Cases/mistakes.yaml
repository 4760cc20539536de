name: All mistakes are reported together
steps:
  - {id: hello, type: say, txet: Hello}
  - {id: early, type: say, text: "{{later}}\n {{custmer.name}}"}
  - {id: save, type: set, variables: {later: "{{1 +}}", now: 1, 2nd: 2}}
  - {id: choose, type: branch, cases: [{when: "{{later}}", next: helo}], next: early}
  - {id: lost, type: say, text: Bye}
findings:
  - schema /steps/0/txet unknown field; did you mean "text"?
  - schema /steps/0/text is required
  - 'unknownVariable /steps/1/text line 2, column 4: there is no variable "custmer"; did you mean "customer"?'
  - expression /steps/2/variables/later line 1, column 6
  - schema /steps/2/variables/now
  - schema /steps/2/variables/2nd
  - expression /steps/3/cases/0/when is a condition
  - unknownStep /steps/3/cases/0/next there is no step "helo"; did you mean "hello"?
  - "loop /steps/3/next closes a loop without a question or a wait: early → save → choose → early"
  - missingPath /steps/4/next
  - unreachable /steps/4
---
name: A variable is read before it is set
steps:
  - {id: ask, type: ask, text: "{{name}}?", saveAs: name, invalid: done}
  - {id: done, type: end}
findings: [unsetVariable /steps/0/text]
---
name: An unknown type causes no further findings
steps:
  - {id: hello, type: say, text: Hello}
  - {id: ask, type: aks, saveAs: name}
  - {id: echo, type: say, text: "{{name}}"}
  - {id: done, type: end}
findings: [schema /steps/1/type must be one of]
---
name: Ids
start: nowhere
steps: [{id: a, type: end}, {id: a, type: end}]
findings: [schema /steps/1/id occurs twice, unknownStep /start]
