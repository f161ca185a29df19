import Foundation
import TestSupport

/// The dependencies between the folders of a module, based on the types that they refer to.
struct FolderArrows {
  private static let declaringWords: Set<Substring> = ["struct", "enum", "class", "protocol", "actor", "typealias", "case"]

  /// The folders that contain code, sorted.
  let folders: [String]
  /// For each folder, the folders that it depends on, sorted.
  let arrows: [String: [String]]

  init(module: SourceModule) throws {
    let root = module.path + "/"
    var files: [String: String] = [:]
    for path in try SourceTree.files(below: module.path, suffix: ".swift") {
      files[String(path.dropFirst(root.count))] = try SourceTree.text(path)
    }
    self.init(files: files)
  }

  /// - Parameter files: the text of each file, by its path within the module.
  init(files: [String: String]) {
    // A regular expression is compiled anew each time that its literal is evaluated.
    let ignoredText = #/(?m)^import .*$|//.*$|"[^"\\\n]*"/#.matchingSemantics(.unicodeScalar)
    let topLevelType = #/\n(?:public |package |indirect |final )*(?:struct|enum|class|protocol|actor|typealias) (\w+)/#
    let code = files.mapValues { "\n" + $0.replacing(ignoredText, with: "") }
    var homes: [Substring: String] = [:]
    for (path, text) in code {
      for match in text.matches(of: topLevelType) { homes[match.1] = Self.folder(of: path) }
    }
    var found: [String: Set<String>] = [:]
    // Skip the one intended dependency on a higher layer: the Raft core passes a whole node to its recorder.
    for (path, text) in code where path != "Replica/InputRecorder.swift" {
      let folder = Self.folder(of: path)
      let words = text.utf8.split { !Self.isInName($0) }.map { Substring($0) }
      // A nested type may have the same name as a type in another folder.
      let declarations = zip(words, words.dropFirst()).filter { keyword, name in
        Self.declaringWords.contains(keyword) && text[keyword.endIndex..<name.startIndex] == " "
      }
      let own = Set(declarations.map(\.1))
      let named = Set(words).subtracting(own).compactMap { homes[$0] }
      found[folder, default: []].formUnion(named.filter { $0 != folder })
    }
    folders = found.keys.sorted()
    arrows = found.mapValues { $0.sorted() }
  }

  private static func isInName(_ byte: UInt8) -> Bool { isalnum(Int32(byte)) != 0 || byte == UInt8(ascii: "_") }

  /// Returns the folder that a file is assigned to. The top level of a module counts as a folder. In the Raft core, `FastTrack` counts as
  /// part of the `Replica` folder, because it extends `Replica`. Each subfolder of `Instrumentation` counts as a separate folder, because
  /// those subfolders belong to different layers. So does each of the screen's features, and the tables that list them.
  private static func folder(of path: String) -> String {
    let isSeparate = ["Instrumentation/", "Features/", "Shell/Tables/"].contains { path.hasPrefix($0) }
    if isSeparate { return path.split(separator: "/").prefix(2).joined(separator: "/") }
    let folder = path.contains("/") ? String(path.prefix { $0 != "/" }) : "."
    return folder == "FastTrack" ? "Replica" : folder
  }

  /// The folders of a dependency cycle, or nil if there is none.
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
