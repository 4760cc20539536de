name: A bot with a task
steps:
  - {id: bot, type: bot, bot: shop, saveAs: request, tasks: [{intent: track, next: status}], next: done, agent: person}
  - {id: status, type: say, text: It is on its way, next: bot}
  - {id: person, type: transfer, queue: support}
  - {id: done, type: end}
tests:
  - {name: The flow waits for the bot, expect: {path: [bot], status: result}}
---
name: Mistakes
steps:
  - {id: bot, type: bot, bot: missing, tasks: [{intent: track, next: done}, {intent: track, next: done}]}
  - {id: done, type: end}
findings:
  - missingPath /steps/0/agent
  - unknownReference /steps/0/bot there is no bot "missing"
  - schema /steps/0/tasks/1/intent occurs twice
