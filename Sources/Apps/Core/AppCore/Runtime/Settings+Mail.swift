import JSONDocuments

extension Settings {
    package struct MailListener: APIModel {
        package static let rules = [
            "host": FieldRule(.text(1...255), standard: "127.0.0.1"), "port": FieldRule(.integer(1...65_535)),
        ]
        package let host: String
        package let port: Int
    }

    package struct Mail: APIModel {
        package static let rules = [
            "hostname": FieldRule(.text(1...253)), "maximumMegabytes": FieldRule(.integer(1...40), standard: 35),
        ]
        package let smtp: MailListener?
        package let lmtp: MailListener?
        /// The name in greetings and `Received` headers.
        package let hostname: String?
        /// Enables STARTTLS, together with `key`.
        package let certificate: String?
        package let key: String?
        package let maximumMegabytes: Int

        package func problems() -> [FieldProblem] {
            let isName = hostname?.fits(pattern: "^[A-Za-z0-9.-]+$") ?? true
            let isPair = (certificate == nil) == (key == nil)
            return (isName ? [] : [FieldProblem("/mail/hostname", "must be a host name in ASCII")])
                + (isPair ? [] : [FieldProblem("/mail", "needs both certificate and key, or neither")])
        }
    }
}
