public import Primitives

/// A subject or outcome that an agent can record for a contact. Queues refer to it by id.
// api: blank=.init(name: "")
public struct WrapUpCode: Sendable, Equatable, WireValue {  // wire: since=23
    public var name: String  // api: .name required

    public init(name: String) { self.name = name }
}
