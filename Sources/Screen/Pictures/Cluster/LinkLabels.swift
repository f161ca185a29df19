import ClusterView
import Raft
import TerminalUI

/// Places a label near the middle of each link that is cut, or that a lesson's page marks.
struct LinkLabels {
  struct Label {
    var text: StyledText
    var rect: Rect
    /// The dots that show which link the label belongs to.
    var trail: [Point]
  }

  private enum Trail {
    case omitted, fromSender, wholeLink
  }

  private(set) var labels: [Label]
  private let geometry: ClusterGeometry
  private let room: Rect
  private let glyphs: GlyphSet

  private static let cutCountMax: Int = 6

  /// - Parameter placed: Labels that already have their places.
  init(_ view: ClusterView, _ look: ClusterLook, _ geometry: ClusterGeometry, after placed: [Label], in room: Rect, glyphs: GlyphSet) {
    labels = placed
    self.geometry = geometry
    self.room = room
    self.glyphs = glyphs
    for cut in view.network.cuts.prefix(Self.cutCountMax) {
      add(StyledText("\(cut.text(in: view)) cut", .linkCut, .reverse), on: NodeLink(from: cut.from, to: cut.to), trail: .omitted)
    }
    for mark in look.stage?.linkMarks ?? [] {
      let link = mark.link
      switch mark.kind {
      case .loss: add(StyledText("× lost", .linkCut, .bold), on: link, trail: .fromSender)
      case .latency(let text): if look.hasFreeLinks(in: view) { add(StyledText(text, .milestone, .bold), on: link, trail: .wholeLink) }
      }
    }
  }

  private mutating func add(_ words: StyledText, on link: NodeLink, trail: Trail) {
    guard let lane = TokenLane(link, geometry, in: room) else { return }
    let text = glyphs.show(words)
    let stops = lane.stops(width: text.columns)
    let middle = stops.count / 2
    let candidates: [Rect] = stops[middle...] + stops[..<middle].reversed()
    guard let rect = candidates.first(where: { stop in !labels.contains { $0.rect.touches(stop) } }) else { return }
    let points: [Point] =
      switch trail {
      case .omitted: []
      case .fromSender: lane.spacedPoints.filter { lane.distance(of: $0) < lane.distance(of: rect) }
      case .wholeLink: lane.spacedPoints
      }
    labels.append(Label(text: text, rect: rect, trail: points))
  }
}
