name: An article, or an agent
inputs: [question]
steps:
  - {id: search, type: knowledge, knowledgeBase: help, query: "{{question}}", saveAs: found, noMatch: person}
  - {id: quote, type: say, text: "{{found.excerpt}}"}
  - {id: done, type: end}
  - {id: person, type: transfer, queue: support}
tests:
  - name: Found
    inputs: {question: When do you open}
    results: [{step: search, value: {excerpt: We open at nine}}]
    expect: {says: [nine], status: ended}
  - {name: No match, inputs: {question: Why}, results: [{step: search, exit: noMatch}], expect: {queue: support}}
  - {name: An empty query is a failure, expect: {path: [search, person]}}
