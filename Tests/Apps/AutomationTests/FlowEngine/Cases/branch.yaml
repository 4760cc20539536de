name: The first true case wins
inputs: [amount]
steps:
  - {id: size, type: branch, cases: [{when: amount > 100, next: large}, {when: amount > 50, next: medium}]}
  - {id: small, type: end}
  - {id: medium, type: end}
  - {id: large, type: end}
tests:
  - {name: Both, inputs: {amount: 150}, expect: {path: [size, large]}}
  - {name: Second, inputs: {amount: 50.5}, expect: {path: [size, medium]}}
  - {name: Neither, inputs: {amount: 1}, expect: {path: [size, small]}}
  - {name: Wrong type, inputs: {amount: many}, expect: {status: failed}}
