name: The result becomes attributes on every exit
inputs: [amount]
steps:
  - {id: pay, type: payment, application: shop, amount: "{{amount}}", declined: refused, failure: sorry}
  - {id: thanks, type: say, text: "Paid: {{conversation.attributes.paymentTransaction}}"}
  - {id: paid, type: end}
  - {id: refused, type: end}
  - {id: sorry, type: end}
tests:
  - name: Paid
    inputs: {amount: "49.90"}
    results: [{step: pay, value: {paymentResult: paid, paymentTransaction: pi_1}}]
    expect: {path: [pay, thanks, paid], says: ["Paid: pi_1"], attributes: {paymentResult: paid}}
  - name: Declined
    results: [{step: pay, exit: declined, value: {paymentResult: declined, paymentDeclines: "3"}}]
    expect: {path: [pay, refused], attributes: {paymentResult: declined, paymentDeclines: "3"}}
  - name: Unknown
    results: [{step: pay, exit: failure, value: {paymentResult: unknown}}]
    expect: {path: [pay, sorry], attributes: {paymentResult: unknown}}
---
name: Declined falls back to the failure path
steps:
  - {id: pay, type: payment, application: shop, failure: sorry}
  - {id: paid, type: end}
  - {id: sorry, type: end}
tests: [{name: Declined, results: [{step: pay, exit: declined}], expect: {path: [pay, sorry]}}]
---
name: An unknown application
steps:
  - {id: pay, type: payment, application: missing, failure: done}
  - {id: done, type: end}
findings: [unknownReference /steps/0/application]
