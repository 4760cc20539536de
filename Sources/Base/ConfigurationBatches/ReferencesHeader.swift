/// The header that says how to treat a change of configuration that breaks another document.
package enum ReferencesHeader {
    package static let name: StaticString = "Tandem-References"
    /// The value that makes the change anyway.
    package static let force = "force"
}
