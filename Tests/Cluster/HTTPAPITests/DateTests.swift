import Foundation
import Testing

@Suite struct DateTests {
    @Test(arguments: ["/metrics", "/api/v1/nothing"])
    func `an answer has the date in the form of RFC 9110`(path: String) async throws {
        try await TestServer.run { server in
            let before = Int(Date().timeIntervalSince1970)
            let date = try #require(try await TestClient(server: server).send("GET", path).header("date"))
            let form = DateFormatter()
            (form.locale, form.timeZone) = (Locale(identifier: "en_US_POSIX"), .gmt)
            form.dateFormat = "EEE, dd MMM yyyy HH:mm:ss 'GMT'"
            let seconds = before - 1...Int(Date().timeIntervalSince1970) + 1
            #expect(seconds.map { form.string(from: Date(timeIntervalSince1970: Double($0))) }.contains(date))
        }
    }
}
