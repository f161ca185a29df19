import TerminalUI

/// Collects frames for an SVG that plays them in a loop. It uses SMIL instead of a script, so it also plays as an image in a README.
///
/// An element that several frames share is written once. Viewers that don't support animation show the last frame.
package struct SVGAnimation: Sendable {
  /// Elements in the order of their first appearance, and the stretches of frames in which each is shown.
  private struct Layer: Sendable {
    var elements: [String] = []
    var stretches: [String: [Range<Int>]] = [:]

    mutating func add(_ element: String, inFrame frame: Int) {
      if stretches[element] == nil { elements.append(element) }
      var own = stretches[element] ?? []
      let isContinued = own.last.map { $0.upperBound >= frame } ?? false
      let start = isContinued ? own.removeLast().lowerBound : frame
      stretches[element] = own + [start..<frame + 1]
    }
  }

  private let theme: Theme
  private let ground: SVGExport.DefaultColors
  private var backgrounds = Layer()
  private var foregrounds = Layer()
  private var size = Size(width: 1, height: 1)
  /// When each frame begins, and when the last ends, in milliseconds.
  private var starts: [Int64] = []
  private var end: Int64 = 0

  package init(theme: Theme, ground: SVGExport.DefaultColors) {
    self.theme = theme
    self.ground = ground
  }

  package mutating func add(_ buffer: CellBuffer, milliseconds: Int) {
    let frame = SVGFrame(buffer, theme: theme, ground: ground)
    for element in frame.backgrounds { backgrounds.add(element, inFrame: starts.count) }
    for element in frame.foregrounds { foregrounds.add(element, inFrame: starts.count) }
    size = Size(width: max(size.width, buffer.size.width), height: max(size.height, buffer.size.height))
    starts.append(end)
    end += Int64(milliseconds)
  }

  package func text(title: String) -> String {
    SVGExport.document(animated(backgrounds) + animated(foregrounds), cells: size, ground: ground, title: title)
  }

  /// Groups the elements by the frames in which they appear.
  private func animated(_ layer: Layer) -> [String] {
    var order: [[Range<Int>]] = []
    var groups: [[Range<Int>]: [String]] = [:]
    for element in layer.elements {
      let stretches = layer.stretches[element] ?? []
      if groups[stretches] == nil { order.append(stretches) }
      groups[stretches, default: []].append(element)
    }
    return order.flatMap { group(groups[$0] ?? [], shownIn: $0) }
  }

  private func group(_ elements: [String], shownIn stretches: [Range<Int>]) -> [String] {
    if stretches == [starts.indices] { return elements }
    var changes: [(frame: Int, display: String)] = stretches.first?.lowerBound == 0 ? [] : [(0, "none")]
    for stretch in stretches {
      changes.append((stretch.lowerBound, "inline"))
      if stretch.upperBound < starts.count { changes.append((stretch.upperBound, "none")) }
    }
    let total = max(end, 1)
    let values = changes.map { $0.display }.joined(separator: ";")
    let shares: [Int64] = changes.map { starts[$0.frame] * 10_000 / total }
    let times = shares.map { "0." + String(10_000 + $0).dropFirst() }.joined(separator: ";")
    let animate =
      "<animate attributeName=\"display\" calcMode=\"discrete\" values=\"\(values)\" keyTimes=\"\(times)\" dur=\"\(total)ms\""
      + " repeatCount=\"indefinite\"/>"
    let opening = stretches.last?.upperBound == starts.count ? "<g>" : "<g display=\"none\">"
    return [opening, animate] + elements + ["</g>"]
  }
}
