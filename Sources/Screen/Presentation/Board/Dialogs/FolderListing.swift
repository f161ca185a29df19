/// The names in a folder, with which a prompt completes a path.
struct FolderListing: Sendable {
  /// Without quotes, and with its slash. It is empty for the current folder.
  let folder: String
  /// The name of a folder ends with a slash.
  let names: [String]

  static func folder(of path: String) -> String {
    guard let slash = path.unicodeScalars.lastIndex(of: "/") else { return "" }
    return String(path.unicodeScalars[...slash])
  }

  /// Completes a line that ends with a path. As in a shell, a hidden file needs its dot.
  func completions(of line: String, endingWith typed: TypedPath) -> [Completion] {
    let path = typed.path
    guard Self.folder(of: path) == folder else { return [] }
    let start = path.unicodeScalars.dropFirst(folder.unicodeScalars.count)
    return names.compactMap { name in
      let scalars = name.unicodeScalars
      let isHidden = start.isEmpty && scalars.first == "."
      guard scalars.starts(with: start), !isHidden else { return nil }
      let ending = typed.completion(adding: String(scalars.dropFirst(start.count)))
      return (line + ending, scalars.last == "/" ? "a folder" : "an existing file")
    }
  }
}
