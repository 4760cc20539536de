public import NodeLog
public import Primitives

extension NodeIdentity {
    /// Returns the format of the data directory, or throws if this build does not read it.
    public func readableFormat() throws(LogError) -> FormatVersion {
        if let format = FormatVersion(rawValue: forms) { return format }
        let nearest: FormatVersion = forms < FormatVersion.oldest.rawValue ? .oldest : .newest
        throw .otherForms(found: forms, expected: nearest.rawValue)
    }
}
