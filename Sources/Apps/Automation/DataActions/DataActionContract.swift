/// The part of a data action that its callers depend on.
package struct DataActionContract: Sendable {
    package struct Field: Sendable {
        package let name: String
        package let type: DataType
        package let isRequired: Bool
        /// The caller must keep the value out of logs, attributes and routing.
        package let isSensitive: Bool
    }

    package let name: String
    package let inputs: [Field]
    package let outputs: [Field]
    /// If false, the caller must not repeat a call that was interrupted.
    package let isSafeToRepeat: Bool
    package let timeoutSeconds: Double

    init(_ action: DataAction) {
        name = action.name
        isSafeToRepeat = action.isSafeToRepeat
        timeoutSeconds = action.timeoutSeconds
        inputs = action.inputs.map {
            Field(name: $0.name, type: $0.type, isRequired: $0.required, isSensitive: $0.sensitive)
        }
        outputs = action.outputs.map {
            Field(name: $0.name, type: $0.type, isRequired: $0.required, isSensitive: $0.sensitive)
        }
    }
}
