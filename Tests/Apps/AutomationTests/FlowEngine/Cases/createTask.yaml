name: A task needs a name
steps:
  - {id: task, type: createTask, worktype: refund, name: "{{customer.name}}", saveAs: task, failure: sorry}
  - {id: created, type: branch, cases: [{when: task.id == 'w-7', next: named}], next: done}
  - {id: named, type: end}
  - {id: done, type: end}
  - {id: sorry, type: end}
tests:
  - name: Later steps see the item
    context: {customer: {name: Maya}}
    results: [{step: task, value: {id: w-7}}]
    expect: {path: [task, created, named]}
  - {name: No name, expect: {path: [task, sorry]}}
  - name: Refused
    context: {customer: {name: Maya}}
    results: [{step: task, exit: failure}]
    expect: {path: [task, sorry]}
