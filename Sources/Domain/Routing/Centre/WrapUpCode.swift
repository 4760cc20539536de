public import Primitives

/// What agents may say that a contact was about; queues name it by its id.
public struct WrapUpCode: Sendable, Equatable, WireValue {
    public var name: String

    public init(name: String) { self.name = name }

    public func encode(into writer: inout ByteWriter) { writer.write(name) }

    public init(from reader: inout ByteReader) throws(WireError) { name = try reader.readString() }
}
