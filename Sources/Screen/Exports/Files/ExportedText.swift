/// The contents of an exported file.
public struct ExportedText: Hashable, Sendable {
  /// Describes an export that reached its format's limit before the last event.
  public struct Truncation: Hashable, Sendable {
    public var lastWritten: Int
    public var lastWanted: Int
    public var limit: String

    public init(lastWritten: Int, lastWanted: Int, limit: String) {
      self.lastWritten = lastWritten
      self.lastWanted = lastWanted
      self.limit = limit
    }

    public var warning: String {
      "stopped after event \(lastWritten) of \(lastWanted), at the limit of \(limit); "
        + "use fastraft export with --first-event and --to for the rest"
    }
  }

  public var text: String
  public var truncation: Truncation?

  public init(_ text: String, truncation: Truncation? = nil) {
    self.text = text
    self.truncation = truncation
  }
}
