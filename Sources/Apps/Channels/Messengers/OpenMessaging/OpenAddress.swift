import AppCore
import Channels
import JSONDocuments

/// A bridge's customer, written as `customer@account`, because two bridges can use one id for different people.
package struct OpenAddress: CustomStringConvertible {
    /// With the channel and the account, it fits a customer's handle in the cluster.
    static let idLength = 1...160

    let customer: String
    let account: String

    package init(_ customer: String, _ context: ChannelContext) {
        self.customer = customer
        account = context.id
    }

    package init?(_ text: String) {
        let scalars = text.unicodeScalars
        guard let separator = scalars.lastIndex(of: "@") else { return nil }
        customer = String(scalars[..<separator])
        account = String(scalars[separator...].dropFirst())
        guard Self.idLength.contains(customer.unicodeScalars.count), account.isIdentifier else { return nil }
    }

    package var description: String { "\(customer)@\(account)" }
}
