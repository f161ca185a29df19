/// A key and a one- or two-word description of its action.
package struct KeyHint: Hashable, Sendable {
  /// The key's display name, such as `l`, `Space` or `Ctrl-r`.
  package var key: String
  package var label: String

  package init(_ key: String, _ label: String) {
    self.key = key
    self.label = label
  }
}
