import AppCore
import CArgon2
import Cryptography
import Foundation
import JSONDocuments
import NIOPosix
import Synchronization

/// Argon2id with 19 MiB and two passes, on threads of its own.
enum Passwords {
    static let schema = Schema.text(12...256)
    /// Half of the cores, so that the start of a shift leaves time for open conversations.
    static let threadCount = min(max(2, ProcessInfo.processInfo.activeProcessorCount / 2), 16)
    static let busy = Problem.unavailable("Too many people are signing in at once. Try again.")

    /// The one password that is hashed at the lowest cost, for tests that create thousands of users with it.
    private static let testPassword = ProcessInfo.processInfo.environment["TANDEM_TEST_PASSWORD"]
    private static let saltSize = 16
    private static let hashSize = 32
    /// Hashes that may be waiting or running; more are refused with 503. Sign-ins wait in ``SignInQueue`` first.
    private static let pendingLimit = 100
    private static let pending = Atomic(0)
    private static let threads: NIOThreadPool = {
        let pool = NIOThreadPool(numberOfThreads: threadCount)
        pool.start()
        return pool
    }()

    /// Returns the hash with its salt and parameters, in the PHC string format.
    static func hash(_ password: String) async throws -> String {
        let passes: UInt32 = password == testPassword ? 1 : 2
        let memoryKiB: UInt32 = password == testPassword ? 8 : 19 << 10
        return try await compute(password) { bytes in
            let length = argon2_encodedlen(passes, memoryKiB, 1, UInt32(saltSize), UInt32(hashSize), Argon2_id)
            var encoded = [CChar](repeating: 0, count: length)
            let result = argon2id_hash_encoded(
                passes, memoryKiB, 1, bytes, bytes.count, Secrets.random(saltSize), saltSize, hashSize, &encoded, length
            )
            guard result == ARGON2_OK.rawValue else { throw Problem.unavailable("The password cannot be hashed now.") }
            return String(decoding: encoded.prefix { $0 != 0 }.map { UInt8($0) }, as: UTF8.self)
        }
    }

    /// Takes the same time without a hash, so that the time does not reveal whether a user exists.
    static func verify(_ password: String, against hash: String?) async throws -> Bool {
        guard let hash else {
            _ = try await Self.hash(password)
            return false
        }
        return try await compute(password) { argon2id_verify(hash, $0, $0.count) == ARGON2_OK.rawValue }
    }

    private static func compute<Result: Sendable>(
        _ password: String, _ body: @escaping @Sendable ([UInt8]) throws -> Result
    ) async throws -> Result {
        defer { pending.subtract(1, ordering: .relaxed) }
        guard pending.add(1, ordering: .relaxed).newValue <= pendingLimit else { throw busy }
        // Keyboards and systems encode accented letters differently.
        let bytes = Array(password.precomposedStringWithCanonicalMapping.utf8)
        return try await threads.runIfActive { try body(bytes) }
    }
}
