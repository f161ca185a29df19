import ClusterView
import TerminalUI
import TextFormats

/// Renders a message diagram with a proportional time axis as SVG, in the colours of a theme.
package struct TimeDiagramSVG {
  let diagram: TimeDiagram
  let theme: Theme
  let ground: SVGExport.DefaultColors

  private static let headerHeight: Int = 30
  private static let keyHeight: Int = 24

  package init(diagram: TimeDiagram, theme: Theme) {
    self.diagram = diagram
    self.theme = theme
    ground = .matching(theme)
  }

  package func text(title: String) -> String {
    let height: Int = Self.headerHeight + diagram.axis.height + Self.keyHeight
    var elements: [String] = diagram.lanes.map { lane in
      lane.isLeader ? badge(lane.name, .leader, x: lane.x, y: 16) : text(lane.name, .text, x: lane.x, y: 16, " text-anchor=\"middle\"")
    }
    elements.append("<g transform=\"translate(0 \(Self.headerHeight))\">")
    elements += axis
    elements += diagram.lanes.map { line("M\($0.x) 0V\(diagram.axis.height)", .frame) }
    elements += diagram.outages.map {
      "<path d=\"M\($0.x) \($0.y1)V\($0.y2)\" stroke=\"\(ground.background.svgColor)\" stroke-width=\"3\"/>"
    }
    elements += diagram.arrows.flatMap(arrow)
    elements += diagram.captions.flatMap(caption)
    elements += diagram.labels.flatMap(label)
    elements.append("</g>")
    elements.append(text("● sender, ▶ received, ▷ in flight, × lost, ≈ not to scale", .quiet, x: TimeDiagram.gutter, y: height - 12))
    return SVGExport.document(elements, width: diagram.width, height: height, fontSize: "12", ground: ground, title: title)
  }

  private var axis: [String] {
    var elements: [String] = []
    var previousY: Int = 0
    for point in diagram.axis.points {
      if point.followsBreak { elements.append(text("≈", .text, x: TimeDiagram.gutter - 2, y: (previousY + point.y) / 2)) }
      if let label = point.label { elements.append(text(label, .quiet, x: TimeDiagram.gutter - 4, y: point.y, " text-anchor=\"end\"")) }
      previousY = point.y
    }
    return elements
  }

  private func arrow(_ arrow: TimeDiagram.Arrow) -> [String] {
    let color: String = color(arrow.ink)
    var elements: [String] = [
      line("M\(arrow.x1) \(arrow.y1)L\(arrow.x2) \(arrow.y2)", arrow.ink, arrow.status == .received ? "" : " stroke-dasharray=\"4 3\""),
      "<circle cx=\"\(arrow.x1)\" cy=\"\(arrow.y1)\" r=\"3\" fill=\"\(color)\"/>",
    ]
    if arrow.status == .lost {
      return elements + [line("M\(arrow.x2 - 4) \(arrow.y2 - 4)l8 8m0 -8l-8 8", .conflict, " stroke-width=\"2\"")]
    }
    let width = Double(arrow.x2 - arrow.x1)
    let height = Double(arrow.y2 - arrow.y1)
    let length: Double = max((width * width + height * height).squareRoot(), 1)
    let cosine: Double = (width / length * 100).rounded() / 100
    let sine: Double = (height / length * 100).rounded() / 100
    let fill: String = arrow.status == .received ? color : ground.background.svgColor
    elements.append(
      "<path d=\"M0 0l-9 -3.5v7z\" transform=\"matrix(\(cosine) \(sine) \(-sine) \(cosine) \(arrow.x2) \(arrow.y2))\""
        + " stroke=\"\(color)\" fill=\"\(fill)\"/>")
    return elements
  }

  private func caption(_ caption: TimeDiagram.Caption) -> [String] {
    let width: Int = caption.text.columns * 7 + 6
    return [
      "<rect x=\"\(caption.x - width / 2)\" y=\"\(caption.y - 7)\" width=\"\(width)\" height=\"14\" fill=\"\(ground.background.svgColor)\"/>",
      text(caption.text, caption.ink, x: caption.x, y: caption.y, " text-anchor=\"middle\" font-size=\"11\""),
    ]
  }

  private func label(_ label: TimeDiagram.Label) -> [String] {
    let parts: [(text: String, ink: SemanticColor)] = [
      (label.delay, .quiet), (label.route, label.ink), (label.text, label.ink), (label.kind, .quiet),
    ]
    let spans: [String] = parts.filter { !$0.text.isEmpty }.map {
      "<tspan fill=\"\(color($0.ink))\">\(MarkupText.escaped($0.text))</tspan>"
    }
    let weight: String = label.route.isEmpty ? " font-weight=\"bold\"" : ""
    let elements: [String] = [
      line("M\(diagram.labelX - 28) \(label.y)h6L\(diagram.labelX - 4) \(label.textY)", .frame),
      "<text x=\"\(diagram.labelX)\" y=\"\(label.textY + 4)\"\(weight)>\(spans.joined(separator: " "))</text>",
    ]
    return label.mark.isEmpty ? elements : elements + [badge(label.mark, label.ink, x: label.markX, y: label.y)]
  }

  private func badge(_ mark: String, _ ink: SemanticColor, x: Int, y: Int) -> String {
    let width: Int = mark.count * 8 + 8
    return "<rect x=\"\(x - width / 2)\" y=\"\(y - 8)\" width=\"\(width)\" height=\"16\" rx=\"3\" fill=\"\(color(ink))\"/>"
      + "<text x=\"\(x)\" y=\"\(y + 4)\" text-anchor=\"middle\" font-weight=\"bold\" fill=\"\(ground.background.svgColor)\">"
      + "\(MarkupText.escaped(mark))</text>"
  }

  private func line(_ path: String, _ ink: SemanticColor, _ attributes: String = "") -> String {
    "<path d=\"\(path)\" stroke=\"\(color(ink))\"\(attributes)/>"
  }

  /// Returns an SVG text element that is vertically centred on `y`.
  private func text(_ text: String, _ ink: SemanticColor, x: Int, y: Int, _ attributes: String = "") -> String {
    "<text x=\"\(x)\" y=\"\(y + 4)\" fill=\"\(color(ink))\"\(attributes)>\(MarkupText.escaped(text))</text>"
  }

  private func color(_ ink: SemanticColor) -> String {
    let role: StyleRole =
      switch ink {
      case .text: .text
      case .quiet: .dim
      case .frame: .border
      case .leader: .leaderApproved
      case .conflict: .conflict
      case .election: .candidate
      case .committed: .committedFast
      case .rival: .rival
      case .rival2: .rival2
      case .term5: .term5
      case .selfApproved: .selfApproved
      }
    return (theme.resolve(Style(role), at: .trueColor).foreground.trueColor ?? ground.foreground).svgColor
  }
}
