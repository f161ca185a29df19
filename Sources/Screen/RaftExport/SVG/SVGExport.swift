import TerminalUI
import TextFormats

/// Exports screen contents as SVG 1.1.
public enum SVGExport {
  /// The text and background colours to use where a theme relies on the terminal's defaults.
  public struct DefaultColors: Hashable, Sendable {
    public var foreground: RGB
    public var background: RGB

    public init(foreground: RGB, background: RGB) {
      self.foreground = foreground
      self.background = background
    }

    public static let dark: DefaultColors = DefaultColors(
      foreground: RGB(red: 0xD4, green: 0xD8, blue: 0xDC), background: RGB(red: 0x10, green: 0x14, blue: 0x18))
    public static let light: DefaultColors = DefaultColors(
      foreground: RGB(red: 0x20, green: 0x24, blue: 0x28), background: RGB(red: 0xFF, green: 0xFF, blue: 0xFF))
  }

  public static func text(of buffer: CellBuffer, theme: Theme, ground: DefaultColors, title: String) -> String {
    let frame: SVGFrame = SVGFrame(buffer, theme: theme, ground: ground)
    return document(frame.backgrounds + frame.foregrounds, cells: buffer.size, ground: ground, title: title)
  }

  /// Returns an SVG that plays frames in a loop. It uses SMIL instead of a script, so it also plays as an image in a README.
  ///
  /// An element that several frames share is written once. Viewers that don't support animation show the last frame.
  public static func animation(of frames: [(buffer: CellBuffer, milliseconds: Int)], theme: Theme, ground: DefaultColors, title: String)
    -> String
  {
    let drawn: [SVGFrame] = frames.map { SVGFrame($0.buffer, theme: theme, ground: ground) }
    let durations: [Int] = frames.map { $0.milliseconds }
    let elements: [String] = animated(drawn.map { $0.backgrounds }, durations) + animated(drawn.map { $0.foregrounds }, durations)
    let (width, height): (Int?, Int?) = (frames.map { $0.buffer.size.width }.max(), frames.map { $0.buffer.size.height }.max())
    return document(elements, cells: Size(width: width ?? 1, height: height ?? 1), ground: ground, title: title)
  }

  /// Groups the elements by the frames in which they appear.
  private static func animated(_ frames: [[String]], _ durations: [Int]) -> [String] {
    let contents: [Set<String>] = frames.map { Set($0) }
    var seen: Set<String> = []
    var order: [[Bool]] = []
    var groups: [[Bool]: [String]] = [:]
    for element in frames.joined() where seen.insert(element).inserted {
      let presence: [Bool] = contents.map { $0.contains(element) }
      if groups[presence] == nil { order.append(presence) }
      groups[presence, default: []].append(element)
    }
    let total: Int = max(durations.reduce(0, +), 1)
    return order.flatMap { (presence: [Bool]) -> [String] in
      let elements: [String] = groups[presence] ?? []
      guard presence.contains(false) else { return elements }
      let changes: [Int] = presence.indices.filter { $0 == 0 || presence[$0] != presence[$0 - 1] }
      let values: String = changes.map { presence[$0] ? "inline" : "none" }.joined(separator: ";")
      let starts: [Int] = changes.map { durations.prefix($0).reduce(0, +) * 10_000 / total }
      let times: String = starts.map { "0." + String(10_000 + $0).dropFirst() }.joined(separator: ";")
      let animate: String =
        "<animate attributeName=\"display\" calcMode=\"discrete\" values=\"\(values)\" keyTimes=\"\(times)\" dur=\"\(total)ms\""
        + " repeatCount=\"indefinite\"/>"
      return [presence.last == true ? "<g>" : "<g display=\"none\">", animate] + elements + ["</g>"]
    }
  }

  private static func document(_ elements: [String], cells: Size, ground: DefaultColors, title: String) -> String {
    document(
      elements, width: cells.width * SVGGlyph.cellWidth, height: cells.height * SVGGlyph.cellHeight, fontSize: "13.29", ground: ground,
      title: title)
  }

  static func document(_ elements: [String], width: Int, height: Int, fontSize: String, ground: DefaultColors, title: String) -> String {
    let head: [String] = [
      "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"\(width)\" height=\"\(height)\" viewBox=\"0 0 \(width) \(height)\">",
      "<title>\(MarkupText.escaped(title))</title>",
      "<rect width=\"100%\" height=\"100%\" fill=\"\(ground.background.svgColor)\"/>",
      "<g font-family=\"'DejaVu Sans Mono', Menlo, Consolas, 'Liberation Mono', monospace\" font-size=\"\(fontSize)\" fill=\"none\">",
    ]
    return (head + elements + ["</g>", "</svg>\n"]).joined(separator: "\n")
  }
}

extension RGB {
  var svgColor: String { "#" + String(value | 0x100_0000, radix: 16).dropFirst() }
}

extension ResolvedColor {
  var trueColor: RGB? { if case .rgb(let color) = self { color } else { nil } }
}
