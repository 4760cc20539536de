/// A received part of a message. A short message is part 1 of 1.
package struct Fragment: Codable, Equatable, Sendable {
    /// A larger fragment is not from a phone. It counts as a whole message, which bounds what is stored for reassembly.
    private static let sizeLimit = 1_024

    private(set) var reference = 0
    private(set) var total = 1
    private(set) var number = 1
    private let alphabet: Alphabet
    private var bytes: [UInt8]

    /// An invalid header or part number is ignored, so that the text still arrives.
    package init(_ message: ShortMessage, standard: DefaultAlphabet) {
        alphabet = Alphabet(dataCoding: message.dataCoding, standard: standard)
        bytes = message.userData
        let sar = [ShortMessage.Tag.sarReference, .sarTotal, .sarNumber].compactMap { message.options[$0]?.bigEndian }
        if sar.count == 3 { place(sar[2], of: sar[1], reference: sar[0]) }
        var reader = FieldReader(rest: bytes[...])
        guard message.esmClass & ShortMessage.headerBit != 0, let header = try? reader.bytes(reader.integer(1)) else {
            return
        }
        bytes = Array(reader.rest)
        reader.rest = header[...]
        while let element = try? reader.byte(), let value = try? reader.bytes(reader.integer(1)) {
            switch (element, value.count) {
            case (0, 3): place(Int(value[2]), of: Int(value[1]), reference: Int(value[0]))
            case (8, 4): place(Int(value[3]), of: Int(value[2]), reference: Array(value[..<2]).bigEndian)
            default: continue
            }
        }
    }

    /// Returns the text of a message's fragments, given in any order, with a note in place of missing ones.
    package static func text(of fragments: [Fragment]) -> String {
        // Neighbours are decoded together, because some senders split an escape or a surrogate pair.
        var runs: [(alphabet: Alphabet?, bytes: [UInt8])] = []
        for number in 1...(fragments.first?.total ?? 1) {
            let fragment = fragments.first { $0.number == number }
            if runs.isEmpty || runs[runs.count - 1].alphabet != fragment?.alphabet {
                runs.append((fragment?.alphabet, []))
            }
            runs[runs.count - 1].bytes += fragment?.bytes ?? []
        }
        return runs.map { $0.alphabet?.decode($0.bytes) ?? "[missing part]" }.joined()
    }

    private mutating func place(_ number: Int, of total: Int, reference: Int) {
        guard number >= 1, number <= total, total <= 255, bytes.count <= Self.sizeLimit else { return }
        self.number = number
        self.total = total
        self.reference = reference
    }
}
