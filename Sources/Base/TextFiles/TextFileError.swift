/// The reason why a file cannot be read.
public struct TextFileError: Error, Codable, Equatable, Sendable, CustomStringConvertible {
    /// Counted from 1; `nil` if the error concerns the whole file.
    public let line: Int?
    public let reason: String

    public init(line: Int? = nil, _ reason: String) {
        self.line = line
        self.reason = reason
    }

    public var description: String { line.map { "line \($0): \(reason)" } ?? reason }
}
