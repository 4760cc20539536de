/// The limits of a flow's document and of a run.
package enum FlowLimits {
    /// The dates and times from the customer that messages say in words.
    static let saidDates = 40
    package static let documentBytes = 256 << 10
    /// The flows that one run can reach through calls.
    package static let calledFlows = 50
    static let steps = 500
    static let tests = 50
    package static let findings = 500
    /// The characters of a message or an attribute.
    static let textLength = 4_096
    static let attributes = 100
    static let skills = 5
    /// The preferred agents of one step, and its excluded ones.
    static let agents = 100
    static let stepsWithoutAnswer = 200
    static let stepsInRun = 2_000
    /// The steps of all expressions and templates while a document is parsed, or in one turn.
    static let expressionSteps = 2_000_000
    /// The same for all turns of a flow's tests, or of one request to the simulator.
    static let rehearsalExpressionSteps = 10_000_000
    /// The characters and variables, and the parts of types, that the type check of one flow visits before it gives up.
    static let typeCheckWork = 2_000_000
    /// The first flow and the calls within each other.
    static let depth = 5
    static let stateBytes = 256 << 10
    /// The levels of lists and objects in a document or the variables, so that an export or a stored state can be
    /// parsed.
    static let nesting = 20
    /// The translated texts of all steps in all languages.
    static let translatedBytes = 2 << 20
}
