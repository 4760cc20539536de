import NIOPosix
import TandemSDK
import Testing

@Suite(.timeLimit(.minutes(5))) struct TypedCallTests {
    private func serve(_ status: String, _ body: String) async throws -> (TandemClient, ScriptedServer) {
        let server = try await ScriptedServer.start(on: MultiThreadedEventLoopGroup.singleton) { _ in
            [.send(answer(status, body))]
        }
        return (TandemClient(servers: [server.url]), server)
    }

    @Test func `a value of a later release decodes`() async throws {
        let (client, _) = try await serve("200 OK", #"{"id":"q","name":"Q","mediaTypes":["chat","video"]}"#)
        #expect(try await client.queue("q").mediaTypes == [.chat, MediaType(rawValue: "video")])
    }

    @Test func `only a 404 becomes nil`() async throws {
        let (missing, _) = try await serve("404 Not Found", "{}")
        #expect(try await missing.ifPresent { try await $0.queue("q") } == nil)
        let (forbidden, _) = try await serve("403 Forbidden", "{}")
        await #expect(throws: TandemError.self) { try await forbidden.ifPresent { try await $0.queue("q") } }
    }

    @Test func `a batch of journey events has one line for each`() async throws {
        let (client, server) = try await serve("200 OK", #"{"line":1,"status":201}"# + "\n")
        let results = try await client.addJourneyEvents([("c-1", NewJourneyEvent(type: "visit"))])
        #expect(results.map(\.status) == [201])
        let request = try #require(server.requests.last)
        #expect(request.path == "/api/v1/journey-events/batch")
        #expect(String(decoding: request.body, as: UTF8.self) == #"{"customer":"c-1","type":"visit"}"# + "\n")
    }
}
