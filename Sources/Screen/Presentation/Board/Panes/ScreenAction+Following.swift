import Narration
import Raft
import Runs

extension ScreenAction {
  static func following(row: Int, in run: Run?) -> [ScreenAction] { run?.requestID(ofRow: row).map { [.followRequest($0)] } ?? [] }

  /// Follows the request behind an entry, if it has one, and describes the entry.
  static func following(entryAt index: LogIndex, of node: NodeID, _ context: RenderContext) -> [ScreenAction] {
    let description = ScreenAction.inform(LogsPane.describe(node, index, in: context.cluster))
    guard let id = context.source.run?.requestID(at: index, of: node) else { return [description] }
    return [.followRequest(id), description]
  }
}
