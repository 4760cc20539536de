package import HTTPTypes
package import NIOCore

/// Reads a whole request body and removes its content coding.
package enum BodyReader {
    package enum Failure: Error, Equatable {
        case tooLarge
        case unsupportedCoding
        case invalidGzip
    }

    /// Refuses a body that is announced as too large, and asks for it if the client waits.
    package static func begin(headers: HTTPFields, limit: Int, on channel: any Channel) throws(Failure) {
        if let length = headers[.contentLength], Int(length) ?? .max > limit { throw .tooLarge }
        if headers.contains(.expect) { channel.triggerUserOutboundEvent(HTTP1Rules.BodyWanted(), promise: nil) }
    }

    /// Sends 100 to a client that waits for it, once the headers have passed.
    /// - Parameter limit: the most bytes, both as sent and after decompression.
    package static func read<Body: AsyncSequence>(
        _ body: Body, headers: HTTPFields, limit: Int, on channel: any Channel
    ) async throws -> [UInt8] where Body.Element == ByteBuffer {
        let isCompressed: Bool
        switch headers[.contentEncoding]?.lowercased() {
        case nil, "", "identity": isCompressed = false
        case "gzip", "x-gzip": isCompressed = true
        default: throw Failure.unsupportedCoding
        }
        try begin(headers: headers, limit: limit, on: channel)
        var bytes: [UInt8] = []
        for try await chunk in body {
            guard bytes.count + chunk.readableBytes <= limit else { throw Failure.tooLarge }
            chunk.withUnsafeReadableBytes { bytes += $0 }
        }
        return isCompressed && !bytes.isEmpty ? try Gzip.decompress(bytes, limit: limit) : bytes
    }
}
