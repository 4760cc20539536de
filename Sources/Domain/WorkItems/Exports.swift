@_exported public import Conversations
