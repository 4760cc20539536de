internal import Primitives

/// Does not encrypt, but opens data only with the key that sealed it, which exposes a key that was lost or created
/// twice.
struct SimulatedSealer: Sealer {
    let world: SimulatedWorld

    func newKey() -> [UInt8] { withUnsafeBytes(of: world.random { $0.next() }.littleEndian) { Array($0) } }
    func seal(_ content: [UInt8], with key: [UInt8]) -> [UInt8] {
        world.plaintexts[key] = content
        return key + content
    }
    func open(_ sealed: [UInt8], with key: [UInt8]) -> [UInt8]? {
        sealed.starts(with: key) ? Array(sealed.dropFirst(key.count)) : nil
    }
}
