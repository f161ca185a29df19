import ClusterView
import Raft
import TerminalUI

/// The place of everything in the picture of a cluster.
struct ClusterLayout {
  struct Dot {
    var point: Point
    var symbol: String
    var style: Style
  }

  let geometry: ClusterGeometry
  let labels: [LinkLabels.Label]
  let tokens: TokenLayout
  /// The sides of a partition whose captions found no room among the nodes.
  let unplacedSides: [NetworkView.Side]

  /// With more tokens than this, their trails would cross too often to be of use.
  private static let trailCountMax: Int = 12

  /// Returns nil if the nodes don't fit in `room`.
  init?(_ view: ClusterView, _ look: ClusterLook, at moment: PictureMoment, in room: Rect, after places: TokenPlaces, glyphs: GlyphSet) {
    guard let geometry = ClusterGeometry(view, look, in: room, glyphs: glyphs) else { return nil }
    self.geometry = geometry
    var beside = NodeLabels(geometry, in: room, glyphs: glyphs)
    for node in view.nodes where look.showsClient(of: node) { beside.addClient(of: node) }
    unplacedSides = geometry.slots.enclosures.isEmpty ? [] : view.network.sides.filter { !beside.add(view.captions(of: $0), at: $0.nodes) }
    labels = LinkLabels(view, look, geometry, after: beside.labels, in: room, glyphs: glyphs).labels
    var view = view
    view.lastWave = look.lastWave(of: view, at: moment)
    let motion = TokenMotion(moment, eventTime: view.time, slots: geometry.slots, after: places)
    tokens = TokenLayout(view, look, geometry, motion, in: room, avoiding: labels.map { $0.rect }, glyphs: glyphs)
  }

  /// Dim dots for the way ahead of each token, and then bright ones for the way behind it.
  var trails: [Dot] {
    guard tokens.items.count <= Self.trailCountMax else { return [] }
    var ahead = labels.flatMap { $0.trail }.map { Dot(point: $0, symbol: "·", style: Style(.dim)) }
    var behind: [Dot] = []
    for item in tokens.items {
      let message = item.token.message
      let reached = item.lane.distance(of: item.rect)
      let isFaint = item.isDot || item.symbol != nil || message.status == .received
      let brightStyle = Style(message.content.role)
      for point in item.lane.spacedPoints {
        let dim = Dot(point: point, symbol: "·", style: Style(.dim))
        if item.lane.distance(of: point) < reached {
          behind.append(isFaint ? dim : Dot(point: point, symbol: "•", style: brightStyle))
        } else if !isFaint {
          ahead.append(dim)
        }
      }
    }
    return ahead + behind
  }
}
