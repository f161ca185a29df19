import Pictures
import TerminalUI

/// The dialogs that stay open below the board. The front one takes the keys that it declares, and
/// leaves all others to the screen.
struct OpenViews: Sendable {
  private struct Item: Sendable {
    let slot: ViewSlot
    let height: Int
    var dialog: AnyDialog
    var hasMoreBelow: Bool = true
  }

  /// Views stand side by side as long as each gets this many columns.
  static let widthMin: Int = 58

  /// The last one is in front.
  private var items: [Item] = []

  var isEmpty: Bool { items.isEmpty }
  var count: Int { items.count }
  var front: AnyDialog? { items.last?.dialog }
  var frontSlot: ViewSlot? { items.last?.slot }
  /// The rows that the front view needs.
  var height: Int { items.last?.height ?? 0 }
  var wakeAfterMilliseconds: Int? { items.compactMap { $0.dialog.wakeAfterMilliseconds }.min() }

  /// Returns false if the dialog is not a view.
  mutating func open(_ dialog: AnyDialog) -> Bool {
    guard case .view(let slot, let height) = dialog.shape else { return false }
    var item = Item(slot: slot, height: height, dialog: dialog)
    if let replaced = take(slot) { item.dialog.inherit(from: replaced.dialog) }
    // A view that can take either of two slots is open only once.
    items.removeAll { $0.dialog.kind.place == dialog.kind.place }
    items.append(item)
    return true
  }

  func contains(_ slot: ViewSlot) -> Bool { items.contains { $0.slot == slot } }
  mutating func close(_ slot: ViewSlot) { _ = take(slot) }
  mutating func closeFront() { _ = items.popLast() }

  mutating func bringForward(_ slot: ViewSlot) {
    if let item = take(slot) { items.append(item) }
  }

  private mutating func take(_ slot: ViewSlot) -> Item? {
    items.firstIndex { $0.slot == slot }.map { items.remove(at: $0) }
  }

  /// The front view's keys. Playing comes first, because it keeps its key under every view.
  var keyHints: [KeyHintSpec] {
    guard let item = items.last else { return [] }
    let own = item.dialog.keyHints.filter { item.hasMoreBelow || $0.actions != [.pageDown] }
    return [KeyHintSpec(.playPause, label: "play or pause", place: .help)] + own
  }

  /// Returns nil if the key is left to the screen.
  mutating func handle(_ key: KeyEvent, count: Int?, _ context: RenderContext) -> [ScreenAction]? {
    if context.keys.keys(of: .playPause).contains(key) { return nil }
    let press = KeyPress(key: key, action: context.keys.action(for: key, among: front?.keyHints ?? []), count: count)
    guard !isEmpty, press.action != nil || press.digit != nil else { return nil }
    return items[items.count - 1].dialog.handle(press, context)
  }

  mutating func click(_ target: HitArea.Target, _ context: RenderContext) -> [ScreenAction] {
    isEmpty ? [] : items[items.count - 1].dialog.click(target, context)
  }

  mutating func elapse(milliseconds: Int) -> Bool {
    guard let position = items.lastIndex(where: { $0.dialog.wakeAfterMilliseconds != nil }) else { return false }
    return items[position].dialog.elapse(milliseconds: milliseconds)
  }

  /// Lays out as many of the foremost views as fit. The web page's stage has a sheet for one.
  mutating func layOut(
    in area: Rect, hasKeys: Bool, for canvas: Canvas, over screen: () -> CellBuffer, _ context: RenderContext
  ) -> [ViewPicture] {
    guard !isEmpty, canvas.showsSheets || !area.isEmpty else { return [] }
    let foremost = items.indices.suffix(canvas.showsSheets ? 1 : max(area.width / Self.widthMin, 1))
    let shown = ViewSlot.allCases.compactMap { slot in foremost.first { items[$0].slot == slot } }
    var views: [ViewPicture] = []
    for (position, place) in zip(shown, area.splitColumns(shown.map { _ in .share(1) })) {
      var picture = items[position].dialog.layOut(in: place, for: canvas, over: screen, context)
      items[position].hasMoreBelow = false
      if case .cells(var layout) = picture {
        items[position].hasMoreBelow = layout.hasMoreBelow
        layout.frameHints = keyHints
        picture = .cells(layout)
      }
      views.append(ViewPicture(picture: picture, slot: items[position].slot, isFocused: hasKeys && position == items.count - 1))
    }
    return views
  }
}

/// A view that has been laid out.
struct ViewPicture {
  let picture: DialogPicture
  let slot: ViewSlot
  let isFocused: Bool

  func draw(on canvas: inout Canvas, _ context: RenderContext) {
    canvas.owner = .view(slot)
    canvas.draw(picture, isFocused: isFocused, context)
    canvas.owner = .main
  }
}
