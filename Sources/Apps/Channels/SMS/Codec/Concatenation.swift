import AppCore

/// The way to send a text that does not fit into one SMS.
package enum Concatenation: String, Choice {
    case udh, udh16, sar, payload

    /// A code point, which is never split between parts.
    private struct Symbol {
        let bytes: [UInt8]
        /// The size on the radio link.
        let bits: Int
    }

    private static let bitsPerMessage = 140 * 8

    /// Returns copies of `envelope` that carry the text, in the default alphabet if possible and otherwise in UCS-2.
    /// - Parameter text: must fit into 255 parts, as 8,000 code points always do.
    package func messages(
        _ text: String, in envelope: ShortMessage, standard: DefaultAlphabet, reference: UInt16
    ) -> [ShortMessage] {
        var whole = envelope
        var symbols = text.unicodeScalars.compactMap { Self.narrow($0, standard) }
        if symbols.count < text.unicodeScalars.count {
            symbols = text.unicodeScalars.map(Self.wide)
            whole.dataCoding = 8
        }
        if symbols.map(\.bits).reduce(0, +) <= Self.bitsPerMessage {
            whole.content = symbols.flatMap(\.bytes)
            return [whole]
        }
        if self == .payload {
            whole.options[.payload] = symbols.flatMap(\.bytes)
            return [whole]
        }
        let pieces = split(symbols)
        let id = [UInt8](bigEndian: Int(reference), size: 2)
        return pieces.enumerated().map { index, piece in
            var part = whole
            let total = UInt8(pieces.count)
            let number = UInt8(index + 1)
            if self == .sar {
                part.options = [.sarReference: id, .sarTotal: [total], .sarNumber: [number]]
            } else {
                part.esmClass = ShortMessage.headerBit
                part.content = self == .udh ? [5, 0, 3, id[1], total, number] : [6, 8, 4, id[0], id[1], total, number]
            }
            part.content += piece
            return part
        }
    }

    private func split(_ symbols: [Symbol]) -> [[UInt8]] {
        // With SAR, the SMS centre adds a header, which can be the longer one.
        let headerBits: Int = self == .udh ? 48 : 56
        var pieces: [[UInt8]] = []
        var free = 0
        for symbol in symbols {
            if symbol.bits > free {
                pieces.append([])
                free = Self.bitsPerMessage - headerBits
            }
            pieces[pieces.count - 1] += symbol.bytes
            free -= symbol.bits
        }
        return pieces
    }

    /// An SMS centre converts Latin-1 to GSM-7, so only the characters of both alphabets reach the phone intact.
    private static func narrow(_ scalar: Unicode.Scalar, _ standard: DefaultAlphabet) -> Symbol? {
        guard let septets = Alphabet.septets[scalar], standard == .gsm || scalar.value < 256 else { return nil }
        return Symbol(bytes: standard == .gsm ? septets : [UInt8(scalar.value)], bits: 7 * septets.count)
    }

    private static func wide(_ scalar: Unicode.Scalar) -> Symbol {
        let bytes = scalar.utf16.flatMap { [UInt8](bigEndian: Int($0), size: 2) }
        return Symbol(bytes: bytes, bits: 8 * bytes.count)
    }
}
