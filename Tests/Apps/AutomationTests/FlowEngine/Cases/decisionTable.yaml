name: Match, no match and failure
steps:
  - {id: decide, type: decisionTable, table: routing, inputs: {key: a}, saveAs: route, noMatch: none, failure: broken}
  - {id: go, type: transfer, queue: "{{route.queue}}", priority: "{{route.level}}"}
  - {id: none, type: end}
  - {id: broken, type: end}
tests:
  - {name: An absent output is null, results: [{step: decide, value: {queue: gold}}], expect: {queue: gold, priority: null}}
  - {name: No match, results: [{step: decide, exit: noMatch}], expect: {path: [decide, none]}}
  - {name: Failure, results: [{step: decide, exit: failure}], expect: {path: [decide, broken]}}
---
name: A draft, and no paths
steps:
  - {id: decide, type: decisionTable, table: draft, inputs: {key: a}, saveAs: route, noMatch: ""}
  - {id: done, type: end}
findings: [missingPath /steps/0/noMatch, missingPath /steps/0/failure, unpublished /steps/0/table]
