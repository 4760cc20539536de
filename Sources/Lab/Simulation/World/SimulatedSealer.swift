internal import Primitives

/// Keeps nothing secret, but opens only with the key that sealed: a key that was lost, or made twice, shows.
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
