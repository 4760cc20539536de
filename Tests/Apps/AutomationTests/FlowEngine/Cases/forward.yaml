name: An answered call finishes the flow
inputs: [number]
steps:
  - {id: out, type: forward, number: "{{number}}", failure: sorry}
  - {id: sorry, type: end}
tests:
  - {name: Answered, inputs: {number: "+4930123456"}, expect: {path: [out], status: ended}}
  - name: Busy
    inputs: {number: "+4930123456"}
    results: [{step: out, exit: failure}]
    expect: {path: [out, sorry]}
  - {name: No number, expect: {path: [out, sorry]}}
