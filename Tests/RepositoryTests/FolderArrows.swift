import Foundation
import TestSupport

/// Which folders of a module name types of which others.
struct FolderArrows {
  /// The folders that hold code, sorted.
  let folders: [String]
  /// For each folder, those whose types it names, sorted.
  let arrows: [String: [String]]

  init(module: String) throws {
    let root = "Sources/\(module)/"
    var files: [String: String] = [:]
    for path in try SourceTree.files(below: "Sources/\(module)", suffix: ".swift") {
      files[String(path.dropFirst(root.count))] = try SourceTree.text(path)
    }
    self.init(files: files)
  }

  /// - Parameter files: the text of each file, by its path within the module.
  init(files: [String: String]) {
    // Neither a comment nor a plain text names a type.
    let code = files.mapValues { $0.replacing(#/(?m)//.*$|"[^"\\\n]*"/#, with: "") }
    var homes: [Substring: String] = [:]
    for (path, text) in code {
      for match in text.matches(of: #/(?m)^(?:public |package |indirect |final )*(?:struct|enum|class|protocol|actor|typealias) (\w+)/#) {
        homes[match.1] = Self.folder(of: path)
      }
    }
    var found: [String: Set<String>] = [:]
    // The core calls its recorder back with a whole node, which is the one arrow that is meant to point up.
    for (path, text) in code where path != "Replica/InputRecorder.swift" {
      let folder = Self.folder(of: path)
      // A type within another may have a name that somebody else's has too.
      let own = Set(text.matches(of: #/(?:struct|enum|class|protocol|actor|typealias|case) (\w+)/#).map(\.1))
      let named = text.matches(of: #/\b[A-Z]\w*/#.wordBoundaryKind(.simple)).filter { !own.contains($0.0) }.compactMap { homes[$0.0] }
      found[folder, default: []].formUnion(named.filter { $0 != folder })
    }
    folders = found.keys.sorted()
    arrows = found.mapValues { $0.sorted() }
  }

  /// The top level of a module counts as a folder. The core's `FastTrack` extends `Replica`, so the two count as one. The parts
  /// of its `Instrumentation` sit at different layers, so they count separately.
  private static func folder(of path: String) -> String {
    if path.hasPrefix("Instrumentation/") { return path.split(separator: "/").prefix(2).joined(separator: "/") }
    let folder = path.contains("/") ? String(path.prefix { $0 != "/" }) : "."
    return folder == "FastTrack" ? "Replica" : folder
  }

  /// Folders that lead back to the first of them; nil when there are none.
  var circle: [String]? {
    var cleared: Set<String> = []
    for folder in folders {
      if let circle = circle(through: [folder], &cleared) { return circle }
    }
    return nil
  }

  private func circle(through path: [String], _ cleared: inout Set<String>) -> [String]? {
    guard let last = path.last, !cleared.contains(last) else { return nil }
    for next in arrows[last] ?? [] {
      if let start = path.firstIndex(of: next) { return Array(path[start...]) }
      if let circle = circle(through: path + [next], &cleared) { return circle }
    }
    cleared.insert(last)
    return nil
  }
}
