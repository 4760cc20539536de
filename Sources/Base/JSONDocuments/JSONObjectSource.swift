/// A value that lists its JSON members once, and can then be written straight to bytes or built as a ``JSONValue``.
package protocol JSONObjectSource {
    func members<Members: JSONMembers>() -> Members
}

extension JSONObjectSource {
    package var body: JSONValue { .object(members()) }

    /// The same bytes as `body.encoded`, without building the value.
    package var encoded: [UInt8] {
        var members: EncodedMembers = members()
        return members.close()
    }
}

/// Collects the members of one object, in order. Their names must need no escaping.
package protocol JSONMembers {
    init()
    /// Leaves out a member without a value.
    mutating func add(_ name: StaticString, _ value: JSONValue?)
    mutating func add(_ name: StaticString, objects: [Self])
    mutating func add(contentsOf other: Self)
}

extension [JSONValue.Member]: JSONMembers {
    package mutating func add(_ name: StaticString, _ value: JSONValue?) {
        if let value { append(JSONValue.Member(name.description, value)) }
    }

    package mutating func add(_ name: StaticString, objects: [Self]) { add(name, .list(objects.map { .object($0) })) }
    package mutating func add(contentsOf other: Self) { self += other }
}

/// Members as JSON text, each with a comma before it.
private struct EncodedMembers: JSONMembers {
    private var writer = JSONWriter()

    mutating func add(_ name: StaticString, _ value: JSONValue?) {
        guard let value else { return }
        begin(name)
        writer.write(value)
    }

    mutating func add(_ name: StaticString, objects: [Self]) {
        begin(name)
        writer.write(mark: "[")
        for (index, object) in objects.enumerated() {
            if index > 0 { writer.write(mark: ",") }
            writer.write(mark: "{")
            writer.bytes += object.writer.bytes.dropFirst()
            writer.write(mark: "}")
        }
        writer.write(mark: "]")
    }

    mutating func add(contentsOf other: Self) { writer.bytes += other.writer.bytes }

    /// Turns the members into an object, and returns its text.
    mutating func close() -> [UInt8] {
        if writer.bytes.isEmpty { writer.write(mark: "{") } else { writer.bytes[0] = UInt8(ascii: "{") }
        writer.write(mark: "}")
        return writer.bytes
    }

    private mutating func begin(_ name: StaticString) {
        writer.write(mark: ",")
        writer.write(mark: "\"")
        name.withUTF8Buffer { writer.bytes.append(contentsOf: $0) }
        writer.write(mark: "\"")
        writer.write(mark: ":")
    }
}
