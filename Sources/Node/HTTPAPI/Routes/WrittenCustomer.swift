import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// A customer after a committed write. Its identifiers are stored by other shards, which learn of it by a message.
struct WrittenCustomer {
    let view: CustomerView
    /// The new identifiers that are not known to lead to the customer yet.
    private var pending: [CustomerIdentifier]

    /// Waits until the new identifiers lead to the customer, so that its next contact creates no second customer.
    /// A shard that fails or is slow ends the wait without an error, because the write is committed.
    init(_ view: CustomerView, before: CustomerView? = nil, _ services: APIServices) async {
        self.view = view
        pending = view.identifiers.filter { before?.identifiers.contains($0) != true }
        var pauses = APIServices.pauses[...]
        while let identifier = pending.first {
            guard let holders = try? await services.system.identifier(identifier).holders() else { return }
            if holders.contains(view.id) || holders.count >= IdentifierState.holderLimit {
                pending.removeFirst()
            } else {
                guard let pause = pauses.popFirst(), (try? await Task.sleep(for: pause)) != nil else { return }
            }
        }
    }

    /// Returns the customer, with a warning for each pending identifier.
    func body(at now: Instant) -> JSONValue {
        let warnings = pending.map { identifier -> JSONValue in
            let detail = "\(identifier.value) may not lead to this customer yet, so a contact can create a second one"
            return ["pointer": .text("/\(CustomerBody.list(of: identifier.kind))"), "detail": .text(detail)]
        }
        let body = CustomerBody.view(view, at: now)
        return warnings.isEmpty ? body : body.setting("customerWarnings", to: .list(warnings))
    }
}
