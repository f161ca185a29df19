/// The contents of an exported file.
package struct ExportedText: Hashable, Sendable {
  /// Describes an export that reached its format's limit before the last event.
  package struct Truncation: Hashable, Sendable {
    package var lastWritten: Int
    package var lastWanted: Int
    package var limit: String

    package init(lastWritten: Int, lastWanted: Int, limit: String) {
      self.lastWritten = lastWritten
      self.lastWanted = lastWanted
      self.limit = limit
    }

    package var warning: String {
      "stopped after event \(lastWritten) of \(lastWanted), at the limit of \(limit); "
        + "use fastraft export with --first-event and --to for the rest"
    }
  }

  package var text: String
  package var truncation: Truncation?

  package init(_ text: String, truncation: Truncation? = nil) {
    self.text = text
    self.truncation = truncation
  }
}
