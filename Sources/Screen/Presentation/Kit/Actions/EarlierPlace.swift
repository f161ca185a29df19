/// Work of this start or an earlier one that the user can reopen.
package struct EarlierPlace: Hashable, Sendable {
  /// What ``ScreenEffect/open(path:)`` asks for.
  package let path: String
  package let label: String
  /// Such as `5 minutes ago`.
  package let age: String

  package init(path: String, label: String, age: String) {
    self.path = path
    self.label = label
    self.age = age
  }
}
