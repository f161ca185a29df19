import ClusterView
import TerminalUI

/// Decides where on the screen a dialog of some shape goes.
struct DialogPlacement {
  /// What the frame and its padding add to the lines.
  static let frame = Size(width: 4, height: 2)
  /// A report needs this many rows. It gives up the rest of its height to show the logs.
  private static let reportHeightMin: Int = 16
  /// Longer lines are hard to read.
  private static let viewWidthMax: Int = 120

  let shape: DialogShape
  private let screen: Rect
  private let context: RenderContext

  /// - Parameter screen: The whole screen or, for a view, its place.
  init(_ shape: DialogShape, in screen: Rect, _ context: RenderContext) {
    self.shape = shape
    self.screen = screen
    self.context = context
  }

  private var dock: Rect? { context.dialogDock }
  /// A layout that has no room for notices still has to show a prompt.
  var noticeLine: Rect {
    if let line = context.ui.layout?.notice, !line.isEmpty { return line }
    return screen.row(screen.height - (screen.size.holds(ScreenLayout.sizeForFooter) ? 2 : 1))
  }
  /// The screen without its status line and its footer.
  private var middle: Rect { screen.rows(1, count: screen.height - 2) }

  /// The room that the dialog is offered for its lines.
  var room: Size {
    var width = screen.width
    switch shape {
    case .text(let wanted), .grid(let wanted), .form(let wanted), .contents(let wanted): width = min(wanted, width)
    case .view: return Size(width: max(min(width, Self.viewWidthMax) - Self.frame.width, 1), height: screen.height - Self.frame.height)
    case .table(let height): width = placeWithLogs(height: height).box.width
    case .copyable: width += Self.frame.width
    case .prompt, .name: return Size(width: noticeLine.width, height: noticeLine.y)
    case .list, .menu: break
    }
    return Size(width: max(width - Self.frame.width, 1), height: max(middle.height - Self.frame.height, 0))
  }

  /// The dialog's box, and the place of the logs if it has to bring its own.
  ///
  /// - Parameter lines: The size of everything inside the frame. Only a list has a width.
  func place(_ lines: Size) -> (box: Rect, logs: Rect?) {
    let size = Size(width: lines.width + Self.frame.width, height: lines.height + Self.frame.height)
    switch shape {
    case .text(let width): return (textBox(width: width, height: size.height), nil)
    case .view: return (screen, nil)
    case .copyable: return (textBox(width: .max, height: size.height), nil)
    case .table(let height): return placeWithLogs(height: height)
    case .grid(let width), .form(let width), .contents(let width):
      return (screen.centered(Size(width: width, height: size.height)), nil)
    case .list: return (screen.centered(size), nil)
    case .menu: return (Self.menuBox(size, beside: nil, in: screen), nil)
    case .prompt(let width): return (promptBox(width: width, height: lines.height), nil)
    case .name: return (noticeLine, nil)
    }
  }

  private func textBox(width: Int, height: Int) -> Rect {
    screen.centered(Size(width: width, height: min(height, middle.height)))
  }

  private func promptBox(width: Int, height: Int) -> Rect {
    let line = noticeLine
    let rowsAbove = min(height - 1, line.y)
    return Rect(x: line.x, y: line.y - rowsAbove, width: min(width, line.width), height: rowsAbove + 1)
  }

  private func placeWithLogs(height: Int) -> (box: Rect, logs: Rect?) {
    let heightMin = min(height, Self.reportHeightMin)
    let showsLogs = context.ui.layout?[.cluster].isEmpty == false
    if let dock, showsLogs, dock.height >= heightMin { return (dock, nil) }
    let logsHeight = context.cluster.nodes.count + 1
    guard middle.height - logsHeight >= heightMin else { return (middle, nil) }
    return (middle.rows(logsHeight), middle.rows(0, count: logsHeight))
  }

  /// Places a menu below its anchor, or else above it, or else beside it.
  static func menuBox(_ size: Size, beside anchor: Rect?, in screen: Rect) -> Rect {
    let area = screen.rows(0, count: screen.height - 1)
    var menu = area.centered(size)
    guard let anchor else { return menu }
    menu.x = anchor.x
    if anchor.maxY + menu.height <= area.maxY {
      menu.y = anchor.maxY
    } else if anchor.y >= menu.height {
      menu.y = anchor.y - menu.height
    } else {
      menu.x = anchor.maxX
    }
    menu.x = min(menu.x, area.maxX - menu.width)
    return menu
  }
}

extension RenderContext {
  private static let dockHeightMin: Int = 5

  /// The place that the mode keeps for dialogs that refer to its pictures.
  var dialogDock: Rect? { ui.layout.flatMap { $0.lower.height >= Self.dockHeightMin ? $0.lower : nil } }
}

extension Canvas {
  /// Where the picture of the cluster has a menu's subject.
  func anchor(of subject: HitArea.Target?) -> Rect? { hits.last { $0.target == subject && $0.owner == .pane(.cluster) }?.rect }
}
