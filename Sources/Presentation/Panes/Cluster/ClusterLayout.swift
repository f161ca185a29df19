import ClusterView
import Raft
import TerminalUI

/// The place of everything in the picture of a cluster.
struct ClusterLayout {
  struct Label {
    var text: StyledText
    var rect: Rect
  }

  struct Dot {
    var point: Point
    var symbol: String
    var style: Style
  }

  let geometry: ClusterGeometry
  /// A label near the middle of each link that is cut.
  let cuts: [Label]
  let tokens: TokenLayout

  /// With more tokens than this, their trails would cross too often to be of use.
  private static let trailCountMax: Int = 12
  private static let cutLabelCountMax: Int = 6

  /// Returns nil if the nodes don't fit in `room`.
  init?(_ view: ClusterView, _ look: ClusterLook, at moment: PictureMoment, in room: Rect, after places: TokenPlaces, glyphs: GlyphSet) {
    guard let geometry = ClusterGeometry(view, look, in: room, glyphs: glyphs) else { return nil }
    self.geometry = geometry
    cuts = Self.cutLabels(view, geometry, in: room, glyphs)
    let motion = TokenMotion(moment, eventTime: view.time, slots: geometry.slots, after: places)
    tokens = TokenLayout(view, look, geometry, motion, in: room, avoiding: cuts.map { $0.rect }, glyphs: glyphs)
  }

  /// Dim dots for the way ahead of each token, and then bright ones for the way behind it.
  var trails: [Dot] {
    guard tokens.items.count <= Self.trailCountMax else { return [] }
    var ahead: [Dot] = []
    var behind: [Dot] = []
    for item in tokens.items {
      let message = item.token.message
      let reached = item.lane.distance(of: item.rect)
      let showsWayAhead = !item.isDot && item.symbol == nil
      let brightStyle = Style(message.content.role)
      for point in item.lane.spacedPoints {
        let dim = Dot(point: point, symbol: "·", style: Style(.dim))
        if item.lane.distance(of: point) < reached {
          behind.append(item.isDot || item.symbol != nil ? dim : Dot(point: point, symbol: "•", style: brightStyle))
        } else if showsWayAhead {
          ahead.append(dim)
        }
      }
    }
    return ahead + behind
  }

  private static func cutLabels(_ view: ClusterView, _ geometry: ClusterGeometry, in room: Rect, _ glyphs: GlyphSet) -> [Label] {
    var labels: [Label] = []
    for cut in view.network.cuts.prefix(cutLabelCountMax) {
      guard let lane = TokenLane(NodeLink(from: cut.from, to: cut.to), geometry, in: room) else { continue }
      let text = glyphs.show(StyledText("\(cut.text(in: view)) cut", .linkCut, .reverse))
      let stops = lane.stops(width: text.columns)
      let middle = stops.count / 2
      let candidates: [Rect] = stops[middle...] + stops[..<middle].reversed()
      let free = candidates.first { stop in labels.allSatisfy { $0.rect.intersection(stop).isEmpty } }
      if let free { labels.append(Label(text: text, rect: free)) }
    }
    return labels
  }
}
