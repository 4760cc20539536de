import Channels
import MailFormat

/// Collects an SMTP server's negative reply, and decides whether the mail is retried.
struct SubmissionRefusal {
    enum Stage {
        case connection, login, recipient, mail
    }

    private var code: Int?
    private var text = ""
    private var continues = false

    /// Takes the next line from the server.
    mutating func read(_ line: String) {
        guard let number = Int(line.prefix(3)) else { return }
        guard number >= 400 else {
            // The session has gone on, for example by HELO after a refused EHLO. 221 is the reply to QUIT.
            if number != 221 { self = SubmissionRefusal() }
            return
        }
        guard code == nil || continues else { return }
        code = number
        continues = line.dropFirst(3).first == "-"
        text = HeaderText.line("\(text) \(line.dropFirst(4))")
    }

    /// Returns nil if the server has refused nothing.
    func failure(at stage: Stage) -> ChannelFailure? {
        guard let code else { return nil }
        let reason = "The mail server replied: \(code) \(text)"
        switch (code, stage) {
        case (421, _), (_, .connection): return .unavailable(reason)
        case (530, _), (500..., .login): return .unauthorized(reason)
        case (500..., _): return .rejected(reason)
        case (_, .recipient): return .deferred(reason)
        default: return .unavailable(reason)
        }
    }
}
