import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

extension IdentityBasis {
    static let schema = Schema.choice(allCases.map(\.name))

    /// Reads a request's field, which must agree with the request's flag for a claim.
    /// - Returns: nil if the field is absent.
    static func stated(
        in field: String, flag: String, _ request: APIRequest, _ services: APIServices
    ) throws -> IdentityBasis? {
        guard let basis = allCases.first(where: { $0.name == request.body[field]?.text }) else { return nil }
        guard request.body[flag]?.flag ?? basis.isClaim == basis.isClaim else {
            throw Problem.invalid("/\(field)", "contradicts \(flag)")
        }
        guard !request.principal.isOnlyAgent || basis == .agent || !basis.isProof else {
            throw Problem.invalid("/\(field)", "must be agent, or no proof, in an agent's request")
        }
        // The conversations of the applications show their source, so they are safe without a stored basis.
        if !request.principal.isApplications { try services.require(.v26, for: "stating how a customer is known") }
        return basis
    }
}
