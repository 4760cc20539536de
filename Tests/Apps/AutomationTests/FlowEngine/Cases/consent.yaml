name: A check without a consent takes its own path
steps:
  - {id: check, type: consent, action: check, purpose: offers, channel: email, address: a@example.com, missing: record, next: done, failure: done}
  - {id: record, type: consent, purpose: offers, channel: email, address: a@example.com, failure: done}
  - {id: done, type: end}
tests:
  - {name: Known, expect: {path: [check, done]}}
  - name: Missing
    context: {customer: {email: a@example.com, verified: true}}
    results: [{step: check, exit: missing}]
    expect: {path: [check, record, done]}
