@_exported public import Agents
@_exported public import CentreConfiguration
@_exported public import Conversations
@_exported public import Queues
@_exported public import WorkItems
