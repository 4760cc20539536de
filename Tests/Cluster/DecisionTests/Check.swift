import Foundation
import JSONDocuments
import Testing

/// Compares two values. One function compiles much faster than a macro for each comparison.
func check<Value: Equatable>(
    _ actual: Value, _ expected: Value, _ context: @autoclosure () -> String,
    at place: SourceLocation = #_sourceLocation
) {
    if actual != expected { Issue.record("\(context()): got \(actual), expected \(expected)", sourceLocation: place) }
}

func readCases(at file: URL) throws -> [JSONValue] {
    try #require(JSONParser.parse(Array(Data(contentsOf: file))).list)
}

extension JSONValue {
    var written: String { String(decoding: encoded, as: UTF8.self) }

    subscript(each name: String) -> [JSONValue] { self[name]?.list ?? [] }
}
