import JSONDocuments

extension Settings {
    /// The ClamAV daemon that scans files before they are accepted.
    package struct VirusScanner: APIModel {
        package static let rules = [
            "socket": FieldRule(.text(1...107)), "host": FieldRule(.text(1...255)),
            "port": FieldRule(.integer(1...65_535), standard: 3_310),
            "timeoutSeconds": FieldRule(.integer(1...25), standard: 20),
        ]
        /// The path of its Unix socket.
        package let socket: String?
        package let host: String?
        package let port: Int
        package let timeoutSeconds: Int

        package func problems() -> [FieldProblem] {
            (socket == nil) != (host == nil) ? [] : [FieldProblem("/virusScanner", "needs either socket or host")]
        }
    }
}
