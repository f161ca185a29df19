/// What the screen says about a step: an opening sentence, and others that it shows as far as they fit.
public struct Headline: Hashable, Sendable {
  public enum Tone: Hashable, Sendable {
    case neutral, fastTrack, replication, election, commit, fault, violation
  }

  public var tone: Tone
  /// The short opening sentence.
  public var lead: String
  /// The sentences that follow from the opening one.
  public var explanations: [String] = []
  /// The step's other moments. They come last, but an explanation gives way to them.
  public var moments: [String] = []

  public init(_ tone: Tone, _ lead: String, _ explanation: String = "") {
    self.tone = tone
    self.lead = lead
    if !explanation.isEmpty { explanations = [explanation] }
  }

  /// Everything after the opening sentence. May be empty.
  public var detail: String { (explanations + moments).joined(separator: " ") }
}
