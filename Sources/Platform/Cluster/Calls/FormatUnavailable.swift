public import Primitives

/// A command contains a field or case that the cluster's version floor does not allow yet. It was not sent.
public struct FormatUnavailable: Error, Equatable {
    public let required: FormatVersion
    public let current: FormatVersion

    /// Throws if nodes of the current format cannot decode the command. Encodes it only during an upgrade.
    static func check(_ command: any EntityCommand, in current: FormatVersion) throws(FormatUnavailable) {
        guard current < .newest else { return }
        // Raising the floor is audited too. Its sender has checked that every member reads the new format.
        if case .attributed(.raise, _)? = command as? ClusterCommand { return }
        let required = command.requiredFormat
        guard required <= current else { throw FormatUnavailable(required: required, current: current) }
    }
}
