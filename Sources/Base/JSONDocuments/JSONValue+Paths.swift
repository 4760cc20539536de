/// Accessors that follow a path of member names. A missing member, a null and a value of another type read alike.
extension JSONValue {
    package func value(at path: String...) -> JSONValue? { value(along: path) }
    package func string(at path: String...) -> String? { value(along: path)?.text }
    package func int(at path: String...) -> Int? { value(along: path)?.integer.map { Int($0) } }
    package func items(at path: String...) -> [JSONValue] { value(along: path)?.list ?? [] }
    package func strings(at path: String...) -> [String] { value(along: path)?.list?.compactMap(\.text) ?? [] }
    package func entries(at path: String...) -> [Member] { value(along: path)?.members ?? [] }

    package func value(along path: [String]) -> JSONValue? { path.reduce(self as JSONValue?) { $0?[$1] } }
}
