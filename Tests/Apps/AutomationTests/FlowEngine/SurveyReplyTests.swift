import FlowEngine
import Foundation
import JSONDocuments
import Testing

struct SurveyReplyTests {
    private static let comment: JSONValue = ["type": "ask", "text": "Anything to add?", "saveAs": "comment"]
    private static let score: JSONValue = ["type": "survey", "name": "n", "text": "How did we do, from 1 to 5?"]
    private static let solved = comment.setting("answer", to: "yesNo")

    @Test(arguments: [
        ("Ann was quick and friendly", 20, true), ("No", 20, true), ("Ann was quick and friendly", 7_200, false),
        ("My tent leaks", 7_200, false), ("Where is my parcel?", 20, false), ("我的包裹在哪里？", 20, false),
        ("I also need a new invoice", 20, false), ("Hi, my tent leaks", 20, false), ("Good morning", 20, false),
        ("Let me talk to an agent", 20, false), ("Ich möchte noch etwas bestellen", 20, false),
        ("skip", 20, true),
    ])
    func aCommentIsPromptAndAsksForNothing(text: String, delay: Int, isTaken: Bool) {
        #expect(takes(text, after: delay, Self.comment) == isTaken)
        #expect(takes(text, after: delay, Self.comment.setting("valid", to: "size(answer) > 1")) == isTaken)
    }

    @Test(arguments: [
        ("4", 7_200, true), ("7", 7_200, true), ("4 stars", 7_200, true), ("I would give it a 5", 20, true),
        ("48213", 20, false), ("I ordered 2 tents, where are they?", 20, false), ("I got only 2 of them", 7_200, false),
    ])
    func aRequestWithANumberIsNoScore(text: String, delay: Int, isTaken: Bool) {
        #expect(takes(text, after: delay, Self.score) == isTaken)
    }

    @Test(arguments: [("Yes please", 7_200, true), ("No, it is still not working", 20, false)])
    func aRequestThatStartsWithNoIsNoAnswer(text: String, delay: Int, isTaken: Bool) {
        #expect(takes(text, after: delay, Self.solved) == isTaken)
    }

    private func takes(_ text: String, after delay: Int, _ question: JSONValue) -> Bool {
        let ask = question.setting("id", to: "ask").setting("invalid", to: "end")
        let steps: JSONValue = [ask, ["id": "end", "type": "end"]]
        let program = FlowProgram(
            Flow(["name": "Rating", "kind": "afterAgent", "steps": steps]), as: FlowVersion(id: "main", version: 1))
        let now = Date(timeIntervalSince1970: 1_800_000_000)
        let reply = SurveyReply(text: text, isButton: false, delay: TimeInterval(delay))
        return program.takes(reply, in: program.start(context: [:], inputs: [:], now: now).state, now: now)
    }
}
