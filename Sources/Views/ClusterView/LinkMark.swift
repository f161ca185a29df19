/// A label that a lesson's page leaves on a link of the cluster.
public struct LinkMark: Hashable, Sendable {
  public enum Kind: Hashable, Sendable {
    case loss
    case latency(String)
  }

  public let kind: Kind
  public let link: NodeLink
  /// The event from which the label is shown.
  public let event: Int

  public init(kind: Kind, link: NodeLink, event: Int) {
    self.kind = kind
    self.link = link
    self.event = event
  }
}
