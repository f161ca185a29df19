import TestSupport
import Testing

@Suite("Raft… and public mean released") struct ReleasedNameTests {
  /// The unreleased files that need `public`, and why.
  private static let exceptions = [
    "Sources/Apps/WebScreen/Exports.swift": "the page's JavaScript calls these functions",
    "Sources/Apps/fastraft/System/ArgumentValues.swift": "it satisfies a public requirement of ArgumentParser for any type",
  ]

  private static func products() throws -> [String] {
    try SourceTree.text("Package.swift").matches(of: #/library\("(\w+)"\)/#).map { String($0.1) }
  }

  private static func declaresPublic(_ source: String) -> Bool {
    let lines = source.utf8.split(separator: UInt8(ascii: "\n")).map { Substring($0) }
    return lines.contains { line in
      let words = line.utf8.split(separator: UInt8(ascii: " ")).map { Substring($0) }
      let code = words.prefix { !$0.hasPrefix("//") && !$0.contains("\"") }
      return code.contains("public")
    }
  }

  @Test func onlyProductsHaveThePrefix() throws {
    let prefixed = try SourceModule.all().map(\.name).filter { $0.hasPrefix("Raft") }
    #expect(try prefixed.sorted() == Self.products().sorted())
  }

  /// `Platform` is not released, but the packages in RealNodes and Benchmarks import it.
  @Test func onlyProductsArePublic() throws {
    let exported = try Self.products() + ["Platform"]
    let modules = try SourceModule.all().filter { !exported.contains($0.name) }
    let files = try modules.flatMap { try SourceTree.files(below: $0.path, suffix: ".swift") }
    let found = try files.filter { Self.declaresPublic(try SourceTree.text($0)) }
    #expect(found.sorted() == Self.exceptions.keys.sorted())
  }
}
