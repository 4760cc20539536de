import HTTPServing
import Testing

@Suite struct PathTreeTests {
    private let tree = PathTree(["/items/{id}", "/items/batch", "/items/{item}/notes/{note}", "/{kind}/batch"])

    @Test func `a path matches every template that fits, in their order`() {
        #expect(tree.matches(["items", "batch"]) == [0, 1, 3])
        #expect(tree.matches(["items", "batch", "notes", "7"]) == [2])
        #expect(tree.matches(["items"]).isEmpty)
        #expect(tree.matches(["items", "7", "notes"]).isEmpty)
    }

    @Test func `each template names its own parameters`() {
        #expect(tree.arguments(ofTemplate: 2, in: ["items", "a", "notes", "b"]) == ["item": "a", "note": "b"])
    }
}
