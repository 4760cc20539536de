/// A bridge as Asterisk lists it.
package struct ARIBridge: Decodable, Sendable {
    package let id: String
    package let channels: Set<String>
}
