/// What just happened, and why it matters.
public struct Headline: Hashable, Sendable {
  public enum Tone: Hashable, Sendable {
    case neutral, fastTrack, replication, election, commit, fault, violation
  }

  public var tone: Tone
  /// One short sentence.
  public var lead: String
  /// The sentences that follow it. May be empty.
  public var detail: String

  public init(_ tone: Tone, _ lead: String, _ detail: String = "") {
    self.tone = tone
    self.lead = lead
    self.detail = detail
  }
}
