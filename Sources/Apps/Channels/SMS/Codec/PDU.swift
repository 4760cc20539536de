/// One protocol data unit of SMPP 3.4, with its body still encoded.
package struct PDU: Equatable, Sendable {
    package enum Command: UInt32, Sendable {
        case submit = 0x04
        case deliver = 0x05
        case unbind = 0x06
        case bindTransceiver = 0x09
        case enquireLink = 0x15
        case alertNotification = 0x102
        case data = 0x103
    }

    /// A header and the largest `message_payload`, with room for the other fields.
    private static let sizeLimit = 70_000
    private static let headerSize = 16
    /// Alone, this is the command `generic_nack`.
    private static let responseBit: UInt32 = 0x8000_0000

    private let commandID: UInt32
    let status: CommandStatus
    let sequence: UInt32
    let body: [UInt8]

    /// The command of a request, or the one that a response answers.
    var command: Command? { Command(rawValue: commandID & ~Self.responseBit) }
    var isResponse: Bool { commandID & Self.responseBit != 0 }
    var isSuccess: Bool { status == .ok && command != nil }

    package var encoded: [UInt8] {
        let header = [UInt32(Self.headerSize + body.count), commandID, status.code, sequence]
        return header.flatMap { [UInt8](bigEndian: Int($0), size: 4) } + body
    }

    /// Returns the response to this request, or `generic_nack` for an invalid command.
    func response(_ status: CommandStatus) -> PDU {
        let id = status == .invalidCommand ? Self.responseBit : commandID | Self.responseBit
        let hasMessageID = command == .deliver || command == .data
        return PDU(commandID: id, status: status, sequence: sequence, body: hasMessageID ? [0] : [])
    }

    /// Removes the first PDU from a stream's bytes, or returns nil if it is incomplete.
    package static func take(from bytes: inout ArraySlice<UInt8>) throws -> PDU? {
        guard bytes.count >= 4 else { return nil }
        var reader = FieldReader(rest: bytes)
        let length = try reader.integer(4)
        guard (headerSize...sizeLimit).contains(length) else {
            throw MalformedPDU(description: "its length is \(length), not from \(headerSize) to \(sizeLimit)")
        }
        guard bytes.count >= length else { return nil }
        bytes = bytes.dropFirst(length)
        return try PDU(
            commandID: UInt32(reader.integer(4)), status: CommandStatus(code: UInt32(reader.integer(4))),
            sequence: UInt32(reader.integer(4)), body: reader.bytes(length - headerSize))
    }
}

extension PDU {
    package init(_ command: Command, sequence: UInt32, body: [UInt8] = []) {
        self.init(commandID: command.rawValue, status: .ok, sequence: sequence, body: body)
    }
}

package struct MalformedPDU: Error, CustomStringConvertible {
    package let description: String
}
