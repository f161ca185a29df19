import Pictures
import TerminalUI

/// The surface that components draw on: a cell buffer and its clickable areas.
struct Canvas: Sendable {
  private var picture: PictureCanvas
  /// The clickable areas in drawing order, so later ones cover earlier ones.
  var hits: [HitArea] = []
  /// The component that is currently drawing.
  var owner = HitArea.Owner.main
  /// Whether a web page shows the lists.
  var isHosted: Bool = false
  /// Whether it also shows explanations and confirmations, as it does on a stage.
  var showsSheets: Bool = false
  var hosted = HostedParts()
  /// False in an exported picture, where no key can be pressed.
  var showsKeyHints: Bool = true
  var tokenPlaces = TokenPlaces()
  let keys: KeyMap

  init(size: Size, glyphs: GlyphSet, keys: KeyMap) {
    picture = PictureCanvas(size: size, glyphs: glyphs)
    self.keys = keys
  }

  /// A canvas with the same settings, and empty cells.
  func blank(size: Size) -> Canvas {
    var canvas = self
    canvas.picture = PictureCanvas(size: size, glyphs: glyphs)
    canvas.columns = columns
    return canvas
  }

  var buffer: CellBuffer {
    _read { yield picture.buffer }
    _modify { yield &picture.buffer }
  }

  /// The columns of the last board that was drawn, in this frame or an earlier one.
  var columns: ShownColumns? {
    get { picture.columns }
    set { picture.columns = newValue }
  }

  var glyphs: GlyphSet { picture.glyphs }
  var bounds: Rect { picture.bounds }

  /// Draws a picture, and makes its elements clickable.
  mutating func paint(_ draw: (inout PictureCanvas) -> Void) {
    draw(&picture)
    for place in picture.places { hit(place.rect, HitArea.Target(place.element)) }
    picture.places = []
  }

  /// Draws everything but the tokens on a board's wires, and returns those.
  mutating func holdingTokens(_ draw: (inout Canvas) -> Void) -> [FanTokens] {
    picture.heldTokens = []
    draw(&self)
    return picture.heldTokens.take() ?? []
  }

  /// Writes one line, truncated to fit.
  mutating func write(_ text: StyledText, row: Int, column: Int = 0, in rect: Rect) {
    picture.write(text, row: row, column: column, in: rect)
  }

  mutating func put(_ symbol: String, _ style: Style, column: Int, in rect: Rect) { picture.put(symbol, style, column: column, in: rect) }

  mutating func writeLegend(_ entries: [StyledText], below frame: Rect) { picture.writeLegend(entries, below: frame) }

  /// Registers a clickable area.
  mutating func hit(_ rect: Rect, _ target: HitArea.Target) { hits.append(HitArea(rect: rect, target: target, owner: owner)) }

  /// Clears the place of a dialog.
  mutating func cover(_ rect: Rect) {
    buffer.fill(rect)
    hosted.covers.append(rect)
  }

  mutating func divider(_ headings: [StyledText], margin: Int = 0, isFocused: Bool = false, in rect: Rect) {
    picture.divider(headings, margin: margin, isFocused: isFocused, in: rect)
  }

  /// Draws a pane's title and returns the room under it. Clicking the pane focuses it.
  mutating func panel(_ pane: Pane, _ title: StyledText, isFocused: Bool, in rect: Rect) -> Rect {
    hit(rect, .pane(pane))
    divider([title], isFocused: isFocused, in: rect)
    return rect.rows(1).inset(columns: 1, rows: 0)
  }

  /// Draws arrows on the right edge if there are more lines above or below.
  mutating func drawMore(first: Int, count: Int, beside room: Rect) {
    let edge = Rect(x: room.maxX + 1, y: room.y, width: 1, height: room.height)
    if first > 0 { write(StyledText(glyphs.arrowUp, .borderFocused, .bold), row: 0, in: edge) }
    if first + room.height < count { write(StyledText(glyphs.arrowDown, .borderFocused, .bold), row: room.height - 1, in: edge) }
  }
}
