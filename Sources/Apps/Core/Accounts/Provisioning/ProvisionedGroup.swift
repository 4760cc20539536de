import AppCore

/// A group that SCIM has created, with the number of its members.
struct ProvisionedGroup: APIModel {
    let id: String
    let name: String
    let externalId: String?
    let members: Int
}
