/// How a branch came about that repeats the actions of another.
package struct Revision: Hashable, Sendable {
  /// The command that made it, such as `skip 40`.
  package let command: String
  /// Where the cursor was before. Undo returns there.
  package let origin: Bookmark
  /// The branch whose actions were repeated.
  package let source: Branch.ID
  /// The last event that the command made.
  package let lastEvent: Int
  /// What changed, in a few sentences.
  package let summary: String
  /// What a shrunk or found run leads to in its last event.
  package let condition: Expectation?

  package init(command: String, origin: Bookmark, source: Branch.ID, lastEvent: Int, summary: String, condition: Expectation? = nil) {
    self.command = command
    self.origin = origin
    self.source = source
    self.lastEvent = lastEvent
    self.summary = summary
    self.condition = condition
  }
}
