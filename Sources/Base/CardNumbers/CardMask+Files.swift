extension CardMask {
    /// A long text is scanned in stretches of this many characters, which bounds the memory that it needs.
    private static let stretch = 64 << 10
    /// The characters on each side of a stretch that are scanned with it. No rule looks further.
    private static let margin = 1_024

    /// Returns the masked content of a file, or nil if it is no text or has nothing to mask.
    /// - Parameter isHTML: also reads it as HTML if it does not begin like a page.
    package func file(_ content: [UInt8], isHTML: Bool = false) -> [UInt8]? {
        guard isEnabled, let file = TextFile(content) else { return nil }
        let masked = isHTML || file.isHTML ? page(file.text) : longText(file.text)
        return masked.map(file.encoded)
    }

    /// Whether a text of any length has something to mask, as it is or as HTML.
    package func changes(_ text: String) -> Bool {
        let scalars = Array(text.unicodeScalars)
        return Self.stretches(of: scalars).contains { _, window in
            let piece = String(String.UnicodeScalarView(scalars[window]))
            return !findings(in: piece).isEmpty
                || (piece.utf8.contains { $0 == 38 || $0 == 60 } && html(piece) != piece)
        }
    }

    private func page(_ text: String) -> String? {
        let masked = html(text)
        return masked == text ? nil : masked
    }

    private func longText(_ text: String) -> String? {
        let scalars = Array(text.unicodeScalars)
        var found: [Finding] = []
        for (own, window) in Self.stretches(of: scalars) {
            // After a card, a code alone is masked too.
            guard Self.hasRow(of: found.isEmpty ? CardIssuer.lengths.lowerBound : 3, in: scalars, window) else {
                continue
            }
            let piece = ScannedText(Array(scalars[window]))
            for finding in findings(in: piece, beside: found.isEmpty ? .nothing : .nearby) {
                let start = window.lowerBound + finding.range.lowerBound
                guard own.contains(start), start >= found.last?.range.upperBound ?? 0 else { continue }
                found.append(Finding(range: start..<start + finding.range.count, replacement: finding.replacement))
            }
        }
        return found.isEmpty ? nil : Self.replacing(found, in: scalars)
    }

    /// Whether this many digits follow each other without a Latin letter between them. It is far cheaper than a scan.
    private static func hasRow(of digits: Int, in scalars: [Unicode.Scalar], _ window: Range<Int>) -> Bool {
        var count = 0
        var index = window.lowerBound
        while index < window.upperBound, count < digits {
            let scalar = scalars[index]
            if scalar.isASCIILetter { count = 0 } else if scalar.digit != nil { count += 1 }
            index += 1
        }
        return count == digits
    }

    private static func stretches(of scalars: [Unicode.Scalar]) -> [(own: Range<Int>, window: Range<Int>)] {
        stride(from: 0, to: scalars.count, by: stretch).map { start in
            (start..<start + stretch, (start - margin..<start + stretch + margin).clamped(to: scalars.indices))
        }
    }
}
