name: Tests that expect more than an end fail
steps: [{id: done, type: end}]
tests:
  - {name: A, replies: [hi], expect: {path: [other], queue: help, says: [Bye], variables: {x: 1}}}
  - {name: B, context: {now: soon}, inputs: {x: 1}, results: [{step: done}], expect: {status: ended}}
findings: [testFailed /tests/1/context/now, testFailed /tests/1/inputs/x, testFailed /tests/1/results/0/step]
failures:
  - 'A: path is ["done"], but ["other"] was expected'
  - "A: queue is null"
  - "A: variables.x is null"
  - 'A: no message contains "Bye"'
  - "A: the flow finished before the last reply"
