import Primitives

/// Seals for tests alone: with a byte over all others, and that byte in front.
struct Mask: Sealer {
    var key: [UInt8] = [7]

    func newKey() -> [UInt8] { key }
    func seal(_ content: [UInt8], with key: [UInt8]) -> [UInt8] { ([0] + content).map { $0 ^ key[0] } }
    func open(_ sealed: [UInt8], with key: [UInt8]) -> [UInt8]? {
        sealed.first != nil && sealed.first == key.first ? sealed.dropFirst().map { $0 ^ key[0] } : nil
    }
}
