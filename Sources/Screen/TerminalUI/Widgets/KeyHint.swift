/// A key and a one- or two-word description of its action.
public struct KeyHint: Hashable, Sendable {
  /// The key's display name, such as `l`, `Space` or `Ctrl-r`.
  public var key: String
  public var label: String

  public init(_ key: String, _ label: String) {
    self.key = key
    self.label = label
  }
}
