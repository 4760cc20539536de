public import Primitives

/// What agents may say that a contact was about; queues name it by its id.
public struct WrapUpCode: Sendable, Equatable, WireValue {  // wire: since=23
    public var name: String

    public init(name: String) { self.name = name }
}
