import JSONDocuments

/// The variables (`pin`) and fields of variables (`crm.cardNumber`) that hold sensitive values.
struct SensitivePaths: Sendable {
    static let mask: JSONValue = "••••"

    var paths: Set<String> = []

    /// Returns whether reading this path can yield a sensitive value, or an object that contains one.
    func cover(_ path: [String]) -> Bool {
        guard let name = path.first else { return false }
        if paths.contains(name) { return true }
        return path.count > 1 ? paths.contains("\(name).\(path[1])") : paths.contains { $0.hasPrefix("\(name).") }
    }

    func cover(_ reads: [Step.Read]) -> Bool { reads.contains { cover($0.variable.path) } }

    mutating func remove(_ name: String) { paths = paths.filter { !"\($0).".hasPrefix("\(name).") } }

    /// Returns an object of variables with the sensitive values replaced.
    func masking(_ variables: JSONValue, prefix: String = "") -> JSONValue {
        guard let members = variables.members else { return variables }
        return .object(
            members.map {
                let path = prefix + $0.name
                return .init($0.name, paths.contains(path) ? Self.mask : masking($0.value, prefix: path + "."))
            })
    }
}
