name: A callback needs a number
steps:
  - {id: book, type: callback, number: "{{customer.phone}}", queue: help, failure: sorry}
  - {id: booked, type: end}
  - {id: sorry, type: end}
tests:
  - {name: Booked, context: {customer: {phone: +4930123456}}, expect: {path: [book, booked]}}
  - {name: No number, expect: {path: [book, sorry]}}
