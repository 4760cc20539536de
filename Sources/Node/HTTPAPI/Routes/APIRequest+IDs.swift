internal import JSONDocuments

extension Route.QueryParameter {
    /// The parameter `ids`, which has room for 100 ids of the greatest length.
    static func ids(of things: String) -> Self {
        Self(
            name: "ids", schema: .text(1...6_500, "^[A-Za-z0-9._,-]+$"),
            note: "Only these \(things), separated by commas. Unknown ones are left out.")
    }
}

extension APIRequest {
    /// The value of the parameter `ids`.
    var ids: Set<String>? { query["ids"].map { Set($0.split(separator: ",").map(String.init)) } }
}
