name: A loop with a wait runs until the budget is used
steps: [{id: pause, type: wait, seconds: 1, next: pause}]
tests: [{name: Forever, expect: {}}]
findings: [slowLoop /steps/0/next]
failures: ["Forever: the flow failed at pause: The flow ran 200 steps without an answer"]
