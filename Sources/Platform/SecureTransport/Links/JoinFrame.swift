import Cluster
package import Primitives

/// The payload of a `join` frame: the request, and the secret of a token. It travels inside TLS to a node whose
/// certificate was checked.
package struct JoinFrame: WireValue, Equatable {
    /// A larger payload is refused.
    static let sizeLimit = 2_048

    var request: JoinRequest
    var secret: String

    init(_ request: JoinRequest, secret: String) {
        self.request = request
        self.secret = secret
    }

    package func encode(into writer: inout ByteWriter) {
        writer.write(request)
        writer.write(secret)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        request = try reader.read()
        secret = try reader.readString()
        guard secret.utf8.count <= JoinSecret.textLimit else { throw .tooLong(secret.utf8.count) }
    }
}
