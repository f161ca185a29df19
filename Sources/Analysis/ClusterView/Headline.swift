/// A short description of the latest event and why it matters.
public struct Headline: Hashable, Sendable {
  public enum Tone: Hashable, Sendable {
    case neutral, fastTrack, replication, election, commit, fault, violation
  }

  public var tone: Tone
  /// The short opening sentence.
  public var lead: String
  /// Further explanation that follows the opening sentence. May be empty.
  public var detail: String

  public init(_ tone: Tone, _ lead: String, _ detail: String = "") {
    self.tone = tone
    self.lead = lead
    self.detail = detail
  }
}
