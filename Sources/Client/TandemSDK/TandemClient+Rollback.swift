extension TandemClient {
    /// Sends a request, and repeats it without `field` if the node does not know that.
    ///
    /// Until the version floor is raised, nodes can be rolled back while the applications cannot. Use this only for a
    /// field that no node stores below that floor.
    /// - Parameter omit: removes the field, and keeps as much of its meaning as the other fields can hold.
    func sending<Body, Output>(
        _ body: Body, newField field: String, omit: (inout Body) -> Void, by send: (Body) async throws -> Output
    ) async throws -> Output {
        do {
            return try await send(body)
        } catch TandemError.refused(let problem)
            where problem.errors?.contains(where: { $0.pointer == "/\(field)" && $0.detail == "unknown field" }) == true
        {
            var reduced = body
            omit(&reduced)
            return try await send(reduced)
        }
    }
}
