import ClusterView
import Pictures
import TextFormats

// Shapes are encoded as arrays to save space in long runs. See `drawTimeDiagram` in pictures.js for the meaning of each element.

extension TimeAxis {
  package var json: String {
    let points: String = points.jsonArray { (point: Point) -> String in
      JSONText.array(["\(point.time)", "\(point.y)", point.followsBreak ? "1" : "0"] + (point.label.map { [$0.json] } ?? []))
    }
    return JSONText.object([("height", "\(height)"), ("points", points)])
  }
}

extension TimeDiagram {
  package var json: String {
    JSONText.object([
      ("width", "\(width)"), ("gutter", "\(Self.gutter)"), ("labelX", "\(labelX)"),
      ("lanes", lanes.jsonArray { JSONText.array([$0.name.json, "\($0.x)"]) }),
      ("outages", outages.jsonArray { "[\($0.x),\($0.y1),\($0.y2)]" }), ("arrows", arrows.jsonArray(Self.json(of:))),
      ("captions", captions.jsonArray { "[\($0.x),\($0.y),\($0.ink.rawValue.json),\($0.text.json),\($0.event)]" }),
      ("labels", labels.jsonArray(Self.json(of:))),
    ])
  }

  private static func json(of arrow: Arrow) -> String {
    let ended: String = arrow.endedIn.jsonOrNull { "\($0)" }
    return "[\(arrow.x1),\(arrow.y1),\(arrow.x2),\(arrow.y2),\(arrow.ink.rawValue.json),\(arrow.status.word.json),\(arrow.sentIn),\(ended)]"
  }

  private static func json(of label: Label) -> String {
    JSONText.array([
      "\(label.y)", "\(label.textY)", label.ink.rawValue.json, label.text.json, "\(label.event)", label.delay.json, label.route.json,
      label.kind.json, "\(label.lastEvent)", label.mark.json, "\(label.markX)",
    ])
  }
}
