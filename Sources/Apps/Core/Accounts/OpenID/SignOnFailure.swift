/// A failed single sign-on. The browser gets only the reason; the description is for the log and for administrators.
struct SignOnFailure: Error, CustomStringConvertible {
    enum Reason: String {
        case expired, denied, unavailable, misconfigured, invalidToken, missingClaim, tooManyGroups
        case unverifiedEmail, noAccount, notLinked, noRole, disabled
    }

    let reason: Reason
    let description: String

    /// The description can quote the provider, so it is cut to one line of limited length.
    init(_ reason: Reason, _ description: String) {
        self.reason = reason
        self.description = String(
            String.UnicodeScalarView(description.unicodeScalars.prefix(1_000).map { $0.value < 0x20 ? " " : $0 }))
    }
}
