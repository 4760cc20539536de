import HTTPServing
import HTTPTypes
import Hummingbird
import NIOCore

extension Response {
    /// Hummingbird reveals a body only to a writer.
    private final class Collector: ResponseBodyWriter {
        var bytes: ByteBuffer?

        func write(_ buffer: ByteBuffer) { bytes.setOrWriteImmutableBuffer(buffer) }
        func finish(_ trailingHeaders: HTTPFields?) {}
    }

    init(constantJSON constant: ConstantBody, for request: HTTPRequest) async {
        self.init(status: .ok, headers: [.contentType: "application/json"])
        let isCompressed = ResponseCompression.negotiate(&head, for: request)
        body = ResponseBody(byteBuffer: isCompressed ? await constant.compressed() : constant.plain)
    }

    /// Compresses the body if ``ResponseCompression`` and the call's route allow it.
    mutating func compress(for call: Call) async throws {
        guard ResponseCompression.isLarge(body.contentLength),
            !(call.mayReturnSecrets ?? ResponseCompression.mayReturnSecrets(call.request.head)),
            ResponseCompression.negotiate(&head, for: call.request.head)
        else { return }
        let plain = try await collectBody()
        body = ResponseBody(byteBuffer: await ResponseCompression.compress(plain))
    }

    /// Returns the body, which can still be sent afterwards.
    mutating func collectBody() async throws -> ByteBuffer {
        let collector = Collector()
        try await body.write(collector)
        if let bytes = collector.bytes { body = ResponseBody(byteBuffer: bytes) }
        return collector.bytes ?? ByteBuffer()
    }
}
