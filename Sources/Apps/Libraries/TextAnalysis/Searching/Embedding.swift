/// A unit vector with one byte for each dimension.
package struct Embedding: Sendable {
    private typealias Lane = SIMD16<Int8>

    private let lanes: [Lane]
    private let length: Float

    package init(_ vector: [Float]) {
        let largest = max(vector.map(abs).max() ?? 0, .leastNormalMagnitude)
        self.init(bytes: vector.map { UInt8(bitPattern: Int8(($0 / largest * 127).rounded())) })
    }

    package init(bytes: [UInt8]) {
        lanes = stride(from: 0, to: bytes.count, by: Lane.scalarCount).map { start in
            var lane = Lane.zero
            for (index, byte) in bytes[start...].prefix(Lane.scalarCount).enumerated() {
                lane[index] = Int8(bitPattern: byte)
            }
            return lane
        }
        length = max(Self.product(lanes, lanes).squareRoot(), 1)
    }

    package var bytes: [UInt8] { lanes.withUnsafeBytes { Array($0) } }

    /// Returns the cosine; zero for vectors of different models.
    package func similarity(to other: Embedding) -> Double {
        lanes.count == other.lanes.count ? Double(Self.product(lanes, other.lanes) / (length * other.length)) : 0
    }

    private static func product(_ first: [Lane], _ second: [Lane]) -> Float {
        first.withUnsafeBytes { first in
            second.withUnsafeBytes { second in
                var sum: Int32 = 0
                for index in first.indices {
                    sum &+= Int32(Int8(bitPattern: first[index])) &* Int32(Int8(bitPattern: second[index]))
                }
                return Float(sum)
            }
        }
    }
}
