name: A called flow has its own variables, and its question breaks a loop
steps:
  - {id: own, type: set, variables: {word: outer}}
  - {id: call, type: callFlow, flow: inner, inputs: {prompt: Word?}, saveAs: got}
  - {id: echo, type: say, text: "{{word}} {{got.word}}", next: call}
called:
  inner:
    inputs: [prompt]
    steps:
      - {id: ask, type: ask, text: "{{prompt}}", saveAs: word, invalid: agent}
      - {id: back, type: end, outputs: {word: "{{word}}"}}
      - {id: agent, type: transfer, queue: help}
tests:
  - name: Return, then transfer
    replies: [hi, {timeout: true}]
    expect: {path: [own, call, inner/ask, inner/back, echo, call, inner/ask, inner/agent], says: [Word, outer hi], queue: help}
---
name: Calls without end
steps: &steps [{id: call, type: callFlow, flow: inner}, {id: done, type: end}]
called: {inner: {steps: *steps}}
tests: [{name: Depth, expect: {status: failed, path: [call, inner/call, inner/call, inner/call, inner/call]}}]
findings: [recursion /steps/0/flow makes more than 5]
