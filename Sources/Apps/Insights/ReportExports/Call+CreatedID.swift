import AppCore
import Cryptography

extension Call {
    /// Returns an id for a new resource. A request that repeats its `Idempotency-Key` gets the same id.
    func createdID(for user: Principal) -> String {
        guard let key = idempotencyKey else { return Signer.randomID() }
        return String(Secrets.hex(Digest.of("\(user.id)\n\(key)")).prefix(32))
    }
}

extension Problem {
    static let keyReused = Problem.invalid("", "differs from an earlier one with the same Idempotency-Key")
}
