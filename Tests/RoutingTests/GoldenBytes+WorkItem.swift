extension GoldenBytes {
    static let workItem = ""
}
