/// Finds international bank account numbers (IBAN).
package enum BankAccounts {
    /// Finds two letters, two digits and 11 to 30 further characters that pass the check of ISO 7064, MOD 97-10.
    /// - Returns: the ranges in order. If several lengths pass the check, each has a range.
    package static func ranges(in text: [Unicode.Scalar]) -> [Range<Int>] {
        func value(_ index: Int) -> Int? {
            guard text.indices.contains(index) else { return nil }
            return switch text[index] {
            case "0"..."9": Int(text[index].value) - 48
            case "A"..."Z": Int(text[index].value) - 55
            case "a"..."z": Int(text[index].value) - 87
            default: nil
            }
        }
        func appending(_ remainder: Int, _ value: Int) -> Int { (remainder * (value < 10 ? 10 : 100) + value) % 97 }
        var found: [Range<Int>] = []
        for start in text.indices.dropLast(14) where value(start - 1) == nil && text[start + 2].digit != nil {
            let head = (start..<start + 4).compactMap(value)
            guard head.map({ $0 < 10 }) == [false, false, true, true] else { continue }
            var position = start + 4
            var remainder = 0
            for count in 1...30 {
                if position < text.count, text[position] == " " || text[position] == "\u{A0}" { position += 1 }
                guard let next = value(position) else { break }
                position += 1
                remainder = appending(remainder, next)
                let isDigest =
                    count == 28 && text[start..<position].allSatisfy("0123456789abcdef".unicodeScalars.contains)
                if count >= 11, !isDigest, value(position) == nil, head.reduce(remainder, appending) == 1 {
                    found.append(start..<position)
                }
            }
        }
        return found
    }
}
