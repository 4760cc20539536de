// A chat in the terminal. README.md has its commands.

import Foundation
import TandemMessenger

func show(_ line: String) { FileHandle.standardOutput.write(Data("\(line)\n".utf8)) }

/// Prints the differences between states. An app would draw each state instead.
func showChanges(of messenger: Messenger) async {
    var shown: Set<String> = []
    func once(_ key: String, _ line: String) { if shown.insert(key).inserted { show(line) } }
    var previous: MessengerState?
    for await state in await messenger.states() {
        if state.connection != previous?.connection { show("[\(state.connection)]") }
        if let status = state.status, status.state != previous?.status?.state { show("[\(status.state)]") }
        if state.status?.unstaffed == true, previous?.status?.unstaffed != true { show("[nobody is on queue]") }
        if state.isAgentTyping, previous?.isAgentTyping != true { show("[typing]") }
        if let problem = state.problem, problem != previous?.problem { show("[problem] \(problem.detail)") }
        for message in state.messages {
            let extras = message.attachments.map { "<\($0.name)>" } + buttons(of: message).map { "(\($0.label))" }
            let parts = [message.text] + (message.cards ?? []).map(\.title) + extras
            let author = message.isFromCustomer ? "You" : message.agentName ?? "System"
            once(message.id, "\(author): \(parts.filter { !$0.isEmpty }.joined(separator: " "))")
            if message.isFromCustomer, state.isReadByAgent(message) {
                once("read \(message.id)", "[read] \(message.text)")
            }
        }
        for message in state.outbox {
            if let failure = message.failure { once(message.id, "[not sent] \(message.text): \(failure.detail)") }
        }
        if state.unreadCount != previous?.unreadCount ?? 0 { show("[\(state.unreadCount) unread]") }
        previous = state
    }
}

func buttons(of message: ChatMessage) -> [ChatMessage.Button] {
    (message.cards ?? []).flatMap(\.buttons) + (message.quickReplies ?? [])
}

func bytes(ofHex text: String) -> Data {
    let digits = text.compactMap(\.hexDigitValue)
    return Data(stride(from: 1, to: digits.count, by: 2).map { UInt8(digits[$0 - 1] * 16 + digits[$0]) })
}

func perform(_ line: String, with messenger: Messenger) async throws {
    let words = line.split(separator: " ").map(String.init)
    let argument = words.dropFirst().joined(separator: " ")
    let messages = await messenger.state.messages
    switch words.first ?? "" {
    case "/file":
        let file = URL(fileURLWithPath: argument)
        try await messenger.send("", files: [.init(name: file.lastPathComponent, content: Data(contentsOf: file))])
    case "/save":
        guard let file = messages.flatMap(\.attachments).last else { return show("[error] There is no file.") }
        try await messenger.download(file).write(to: URL(fileURLWithPath: argument))
    case "/choose":
        let offers = messages.flatMap { message in buttons(of: message).map { (message: message, button: $0) } }
        guard let offer = offers.last(where: { $0.button.label == argument }) else {
            return show("[error] No such button.")
        }
        try await messenger.choose(offer.button, of: offer.message)
    case "/signin" where words.count == 3:
        // An app would ask its own server for the identity.
        try await messenger.signIn(user: words[1]) {
            try String(contentsOfFile: words[2], encoding: .utf8).trimmingCharacters(in: .whitespacesAndNewlines)
        }
    case "/signout": try await messenger.signOut()
    case "/apns" where words.count == 3: try await messenger.setPushToken(.apns(bytes(ofHex: words[2]), app: words[1]))
    case "/fcm" where words.count == 3: try await messenger.setPushToken(.fcm(words[2], app: words[1]))
    case "/topics":
        for topic in try await messenger.settings().topics {
            show("[topic] \(topic.label): \(topic.unstaffed == true ? "away" : "here")")
        }
    case "/leave": try await messenger.setDetails(VisitorDetails(leavesMessage: true))
    case "/typing": await messenger.didType()
    case "/read": try await messenger.markRead()
    case "/end": try await messenger.endConversation()
    case "/stop": await messenger.stop()
    case "/start": await messenger.start()
    default: try await messenger.send(line)
    }
    show("[ok]")
}

let arguments = CommandLine.arguments
guard arguments.count >= 5, let server = URL(string: arguments[1]) else {
    show("Usage: messenger-client SERVER DEPLOYMENT ORIGIN FOLDER [LANGUAGE]")
    exit(2)
}
var configuration = MessengerConfiguration(
    server: server, deployment: arguments[2], origin: arguments[3], language: arguments.dropFirst(5).first)
#if os(Linux)
    if server.scheme == "http" { configuration.openSocket = { PlainSocket(url: $0, origin: $1) } }
#endif
let messenger = try Messenger(configuration, storage: FolderStorage(URL(fileURLWithPath: arguments[4])))
Task.detached { [messenger] in await showChanges(of: messenger) }
await messenger.start()
while let line = readLine() {
    do { try await perform(line, with: messenger) } catch { show("[error] \(error.localizedDescription)") }
}
await messenger.stop()
