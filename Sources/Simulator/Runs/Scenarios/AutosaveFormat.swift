/// Releases up to 0.11 kept unsaved work as a scenario. It reopens at its end, unless a comment after its last command names another event.
enum AutosaveFormat {
  static let title: String = "Unsaved session"
  private static let cursorPrefix: String = "cursor="

  static func cursor(in comment: String) -> Int? {
    guard comment.utf8.starts(with: cursorPrefix.utf8) else { return nil }
    return Int(String(decoding: comment.utf8.dropFirst(cursorPrefix.utf8.count), as: UTF8.self))
  }
}
