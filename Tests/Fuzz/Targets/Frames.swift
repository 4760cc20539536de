import Cluster
import Membership
import Primitives
import SecureTransport

/// What comes over a link between nodes: frames, and in them payloads.
enum Frames {
    static func read(_ bytes: [UInt8]) throws(FuzzTarget.Finding) {
        var decoder = FrameDecoder()
        var rest = bytes[...]
        while !rest.isEmpty {
            // Cut anywhere, as a socket cuts.
            let piece = rest.prefix(Int(rest[rest.startIndex]) + 1)
            rest = rest.dropFirst(piece.count)
            decoder.append(piece)
            do {
                while let frame = try decoder.next() { try payload(of: frame) }
            } catch let finding as FuzzTarget.Finding {
                throw finding
            } catch {
                return
            }
        }
    }

    private static func payload(of frame: Frame) throws(FuzzTarget.Finding) {
        if let form = PayloadForm(frame.type) {
            return try expectStable("\(frame.type)", frame.payload) { try form.rewritten($0) }
        }
        switch frame.type {
        case .hello, .welcome: try expectStable("hello", frame.payload) { try Hello(decoding: $0).encoded }
        case .gossip: try expectStable("gossip", frame.payload) { try GossipMessage(decoding: $0).encoded }
        case .join: try expectStable("join", frame.payload) { try JoinFrame(decoding: $0).encoded }
        case .joinAnswer: try expectStable("join answer", frame.payload) { try JoinAnswer(decoding: $0).encoded }
        default: break
        }
    }
}
