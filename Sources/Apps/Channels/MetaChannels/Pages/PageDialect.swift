/// The differences between Facebook's and Instagram's forms of the same requests.
package struct PageDialect: Sendable {
    package static let facebook = PageDialect(
        textLength: 2_000, textWidth: { UTF16.width($0) }, profileFields: "name", textField: "message",
        linkField: "permalink_url")
    package static let instagram = PageDialect(
        textLength: 1_000, textWidth: { UTF8.width($0) }, profileFields: "name,username", textField: "caption",
        linkField: "permalink")

    /// The limit of one private message, in units of `textWidth`.
    let textLength: Int
    let textWidth: @Sendable (Unicode.Scalar) -> Int
    let profileFields: String
    /// The fields that hold a post's text and address.
    let textField: String
    let linkField: String
}
