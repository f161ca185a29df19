import Foundation
import TestSupport

/// A module's folder in `Sources`.
struct SourceModule: Hashable {
  /// From the top down.
  static let layers = ["Apps", "Screen", "Teaching", "Importers", "Views", "Verification", "Simulator", "Library", "Support"]

  let layer: String
  let name: String

  var path: String { "Sources/\(layer)/\(name)" }

  static func all() throws -> [SourceModule] {
    try layers.flatMap { layer in try folders(in: "Sources/\(layer)").map { SourceModule(layer: layer, name: $0) } }
  }

  static func folders(in path: String) throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: SourceTree.root.appending(path: path).path).filter { !$0.hasPrefix(".") }.sorted()
  }

  /// The project's modules that this one imports directly.
  func imports() throws -> [SourceModule] {
    var names: Set<Substring> = []
    for file in try SourceTree.files(below: path, suffix: ".swift") {
      let lines = try SourceTree.text(file).utf8.split(separator: UInt8(ascii: "\n")).map { Substring($0) }
      for line in lines {
        let words = line.utf8.split(separator: UInt8(ascii: " ")).map { Substring($0) }
        if words.dropLast().last == "import", words.count <= 3, let name = words.last { names.insert(name) }
      }
    }
    return try Self.all().filter { names.contains(Substring($0.name)) }
  }
}
