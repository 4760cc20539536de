/// Plain text with `format=flowed` (RFC 3676), in which a line that ends with a space continues on the next.
enum FlowedText {
    static func unwrap(_ text: String, deletesSpace: Bool) -> String {
        var paragraphs: [String] = []
        var openDepth: Int?
        for line in text.lines {
            let depth = line.prefix { $0 == ">" }.count
            var content = line.dropFirst(depth)
            if content.first == " " { content.removeFirst() }
            let isSignature = content == "-- "
            if openDepth != depth || isSignature { paragraphs.append(depth > 0 ? "\(line.prefix(depth)) " : "") }
            openDepth = content.last == " " && !isSignature ? depth : nil
            paragraphs[paragraphs.count - 1] += openDepth != nil && deletesSpace ? content.dropLast() : content
        }
        return paragraphs.joined(separator: "\n")
    }
}
