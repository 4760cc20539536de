package import Cluster
import Primitives
import Synchronization

/// The position of one request in a trace (W3C Trace Context, version 00).
package struct RequestTrace: Sendable, Equatable {
    /// The header field in requests and responses.
    package static let header = "traceparent"

    /// The trace, and the span of this request.
    package let context: TraceContext
    /// The caller's span; 0 where the trace begins here.
    package let parent: UInt64
    /// Whether the nodes log this request and its calls.
    package let isLogged: Bool
    /// The caller's flags that are passed on: sampled (1) and random trace id (2).
    private let flags: UInt64

    /// Continues the caller's trace. If the header is missing or malformed, starts a new trace that is not sampled.
    /// - Parameters:
    ///   - state: the `tracestate` header, in which `tandem=log` requests log lines.
    ///   - logsSampled: also log each sampled request. Tracing libraries sample everything by default.
    package init(continuing header: String?, state: String? = nil, logsSampled: Bool = false) {
        let span = Self.newID()
        if let caller = header.flatMap(Self.parse) {
            context = TraceContext(high: caller.high, low: caller.low, span: span)
            parent = caller.span
            flags = caller.flags & 3
            let members = state?.split { $0 == "," || $0.isWhitespace } ?? []
            isLogged = members.contains("tandem=log") || logsSampled && caller.flags & 1 == 1
        } else {
            context = TraceContext(high: Self.newID(), low: Self.newID(), span: span)
            parent = 0
            flags = 0
            isLogged = false
        }
    }

    /// Trace ids are no secrets, and the system's generator costs a system call for each.
    private static let random = Mutex(SeededRandom(seed: .random(in: .min ... .max)))

    private static func newID() -> UInt64 { random.withLock { .random(in: 1 ... .max, using: &$0) } }

    package var id: String { context.traceText }

    /// The value of the header.
    package var text: String { "00-\(id)-\(context.spanText)-0\(flags)" }

    /// The trace context that this request's calls carry.
    package var ofCalls: TraceContext { isLogged ? context : .none }
}

extension RequestTrace {
    private struct Caller {
        let high: UInt64
        let low: UInt64
        let span: UInt64
        let flags: UInt64
    }

    /// `version-trace-span-flags`.
    private static let length = 55
    private static let dash = UInt8(ascii: "-")

    /// Follows section 3.2 of the recommendation. Version 00 has exactly these four parts. In a later version, anything
    /// after a further dash is ignored.
    private static func parse(_ header: String) -> Caller? {
        let bytes = Array(header.utf8)
        guard bytes.count >= length, bytes[2] == dash, bytes[35] == dash, bytes[52] == dash,
            let version = number(bytes[..<2]), version != 0xFF
        else { return nil }
        if bytes.count > length {
            guard version > 0, bytes[length] == dash else { return nil }
        }
        guard let high = number(bytes[3..<19]), let low = number(bytes[19..<35]), high | low != 0,
            let span = number(bytes[36..<52]), span != 0, let flags = number(bytes[53..<55])
        else { return nil }
        return Caller(high: high, low: low, span: span, flags: flags)
    }

    /// Up to 16 hexadecimal digits, in lower case only.
    private static func number(_ digits: ArraySlice<UInt8>) -> UInt64? {
        var number: UInt64 = 0
        for digit in digits {
            switch digit {
            case UInt8(ascii: "0")...UInt8(ascii: "9"): number = number << 4 | UInt64(digit - UInt8(ascii: "0"))
            case UInt8(ascii: "a")...UInt8(ascii: "f"): number = number << 4 | UInt64(digit - UInt8(ascii: "a") + 10)
            default: return nil
            }
        }
        return number
    }
}
