/// A label that a lesson's page leaves on a link of the cluster.
package struct LinkMark: Hashable, Sendable {
  package enum Kind: Hashable, Sendable {
    case loss
    case latency(String)
  }

  package let kind: Kind
  package let link: NodeLink
  /// The event from which the label is shown.
  package let event: Int

  package init(kind: Kind, link: NodeLink, event: Int) {
    self.kind = kind
    self.link = link
    self.event = event
  }
}
