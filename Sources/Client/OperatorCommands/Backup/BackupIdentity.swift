import ArgumentParser
import Cryptography
import Foundation

/// The key that encrypts backups: an identity file of age (age-encryption.org/v1).
package enum BackupIdentity {
    private static let prefix = "age-secret-key-"
    private static let alphabet = Array("qpzry9x8gf2tvdw0s3jn54khce6mua7l")
    private static let generators = [0x3b6a_57b2, 0x2650_8e6d, 0x1ea1_19fa, 0x3d42_33dd, 0x2a14_62b3]

    /// Returns the text of a new identity file, without needing `age-keygen` on this machine.
    package static func generate() -> String { text(of: Secrets.random(32)) + "\n" }

    /// Writes a key in Bech32 (BIP 173).
    package static func text(of key: [UInt8]) -> String {
        let bits = key.flatMap { byte in (0..<8).reversed().map { Int(byte) >> $0 & 1 } }
        let groups = stride(from: 0, to: bits.count, by: 5).map { start in
            (start..<start + 5).reduce(0) { $0 * 2 + ($1 < bits.count ? bits[$1] : 0) }
        }
        let name = prefix.utf8.map(Int.init)
        let checked: [[Int]] = [name.map { $0 >> 5 }, [0], name.map { $0 & 31 }, groups, [0, 0, 0, 0, 0, 1]]
        var sum = 1
        for value in checked.joined() {
            let top = sum >> 25
            sum = (sum & 0x1ff_ffff) << 5 ^ value
            for (bit, generator) in generators.enumerated() where top >> bit & 1 == 1 { sum ^= generator }
        }
        let checksum: [Int] = (0..<6).reversed().map { (sum >> (5 * $0)) & 31 }
        return (prefix + "1" + String((groups + checksum).map { alphabet[$0] })).uppercased()
    }
}

struct EncryptionOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp("The age identity that encrypts all files, such as backup.key.", valueName: "file"),
        completion: .file())
    var identity: String?
}

/// The options of a command that writes a backup's files.
struct WritingOptions: ParsableArguments {
    @OptionGroup private var encryption: EncryptionOptions
    @Flag(help: "Write the files without encryption. Anyone who can read them can read all customers' data.")
    private var unencrypted = false

    var identity: String? { encryption.identity }

    func validate() throws {
        if unencrypted, identity != nil { throw ValidationError("Choose --identity or --unencrypted.") }
        guard unencrypted || identity != nil else {
            throw ValidationError(
                "The files open all customers' data. Encrypt them with --identity, such as /etc/tandem/backup.key or a "
                    + "key from age-keygen, or add --unencrypted. Nothing was written.")
        }
    }
}
