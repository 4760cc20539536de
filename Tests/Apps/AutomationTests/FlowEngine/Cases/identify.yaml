name: The profile joins the customer
steps:
  - {id: who, type: identify, email: "{{customer.email}}", failure: unknown}
  - {id: known, type: end}
  - {id: unknown, type: end}
tests:
  - name: Known
    context: {customer: {email: a@b.de}}
    results: [{step: who, value: {name: Ada, email: null}}]
    expect: {path: [who, known], variables: {customer: {name: Ada, email: a@b.de}}}
  - name: Another customer inherits nothing
    context: {customer: {id: ada, email: a@b.de, segment: gold}}
    results: [{step: who, value: {id: bob, name: Bob}}]
    expect: {path: [who, known], variables: {customer: {id: bob, name: Bob, segment: null}}}
  - {name: No address, expect: {path: [who, unknown]}}
