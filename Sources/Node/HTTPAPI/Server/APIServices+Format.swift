import Cluster
import Primitives

extension APIServices {
    /// Refuses a request whose feature needs a newer format than the cluster's version floor allows.
    /// - Parameter feature: a noun phrase, such as "the event feed".
    func require(_ format: FormatVersion, for feature: String) throws(Problem) {
        let current = node.format
        guard current < format else { return }
        throw .floorTooLow(current, for: feature, requiring: format)
    }
}

extension Problem {
    static func floorTooLow(_ current: FormatVersion, for feature: String, requiring format: FormatVersion) -> Problem {
        Problem(
            422, "version-floor-too-low", "The cluster's upgrade is not finished",
            "Version floor \(format.floor) is required for \(feature), and the cluster is at \(current.floor). "
                + "Upgrade every node, then run `tandemctl version-floor raise \(format.floor)`. Nothing changed.")
    }
}
