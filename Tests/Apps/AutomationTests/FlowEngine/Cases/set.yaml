name: Variables change together, and attributes see the new values
inputs: [a, b]
steps:
  - id: swap
    type: set
    variables: {a: "{{b}}", b: "{{a}}", both: ["{{a}}", {second: "{{b}}!"}]}
    attributes: {first: "{{a}}", code: 007, old: "{{null}}", absent: "{{null}}"}
  - {id: done, type: end}
tests:
  - name: Swap
    inputs: {a: 1, b: 2}
    context: {conversation: {attributes: {old: x, kept: y}}}
    expect: {variables: {a: 2, b: 1, both: [1, {second: 2!}]}, attributes: {first: 2, code: "007", old: "", kept: y}}
---
name: The state cannot grow without limit
inputs: [v]
steps: [{id: grow, type: set, variables: {v: "{{size(v) == 1 ? [v] : v + v + v + v}}"}, next: grow}]
tests: [{name: Long, inputs: {v: ab}, expect: {}}, {name: Deep, inputs: {v: [1]}, expect: {}}]
findings: [loop /steps/0/next]
failures:
  - "Long: the flow failed at grow: variables: the value is larger than 256 KB"
  - "Deep: the flow failed at grow: The flow's variables would have more than 20 levels"
---
name: Many values that fit alone
inputs: [a]
steps: [{id: grow, type: set, variables: {a: "{{a + a + a + a}}"}}, {id: copy, type: set, variables: {b: "{{a}}"}, next: grow}]
tests: [{name: Sum, inputs: {a: ab}, expect: {}}]
findings: [loop /steps/1/next]
failures: ["Sum: the flow failed at copy: The flow's variables would be larger than 256 KB"]
