/// A person whom a caller can request from an attendant.
package struct AttendantEntry: Sendable {
    package let name: String
    /// Other names that callers use.
    package let spokenNames: [String]
    package let department: String?
    package let number: String

    package init(name: String, spokenNames: [String] = [], department: String?, number: String) {
        self.name = name
        self.spokenNames = spokenNames
        self.department = department
        self.number = number
    }
}
