import Foundation
import TestSupport
import Testing

@Suite("The library's documentation") struct DocumentationTests {
  @Test("Every public declaration of a library product is documented")
  func publicDeclarations() throws {
    var count = 0
    let products = try SourceTree.text("Package.swift").matches(of: #/library\("(\w+)"\)/#).map(\.1)
    for path in try products.flatMap({ try SourceTree.files(below: "Sources/Library/\($0)", suffix: ".swift") }) {
      let declarations = PublicDeclarations(in: try SourceTree.text(path))
      count += declarations.all.count
      for missing in declarations.undocumented { Issue.record("\(path):\(missing.line): missing documentation comment: \(missing.text)") }
    }
    #expect(count > 1_000)
  }

  @Test("The scanner finds undocumented types, members, cases and requirements, and skips switches and internal code")
  func scanner() {
    let source = """
      /// A type.
      public enum Fruit {
        /// Sweet.
        case apple
        case pear
        /// Its name.
        @inlinable
        public var name: String {
          switch self {
          case .apple: "apple"
          case .pear: "pear"
          }
        }
        public static func grow() {}
        var seeds = 3
      }
      public protocol Tree {
        /// How high, in metres.
        var height: Int { get }
        mutating func shed()
      }
      extension Fruit { func rot() {} }
      """
    let declarations = PublicDeclarations(in: source)
    #expect(declarations.all.count == 8)
    #expect(declarations.undocumented.map(\.line) == [5, 14, 17, 20])
  }

  @Test("The Raft module has no imports and no dependencies")
  func standsAlone() throws {
    for path in try SourceTree.files(below: "Sources/Library/Raft", suffix: ".swift") {
      for (number, line) in try SourceTree.text(path).split(separator: "\n", omittingEmptySubsequences: false).enumerated() {
        let words = line.split(separator: " ")
        #expect(!words.contains("import") || line.contains("//"), "\(path):\(number + 1): \(line)")
      }
    }
    #expect(try SourceTree.text("Package.swift").contains(#"module("Raft", [])"#))
  }

  @Test("The README's program matches a compiled one, which prints what the README says")
  func readme() throws {
    let block = try #require(Self.codeBlocks(of: try SourceTree.text("README.md")).first)
    let body = block.trimmingPrefix("import Raft\n").split(separator: "\n").map { "  \($0)\n" }.joined()
    #expect(try SourceTree.text("Tests/RepositoryTests/OneNode.swift").hasSuffix("throws {\n\(body)}\n"))
    var output: [String] = []
    try oneNodeCommits { output.append($0) }
    #expect(output == ["hello"])
  }

  @Test(
    "Each article's example matches a compiled file",
    arguments: [
      ("ThreeNodes", "ThreeNodes"), ("DrivingANode", "Server"), ("AsynchronousStorageWrites", "AsynchronousServer"),
      ("StorageAndAtomicWrites", "RecordStorage"),
    ])
  func exampleIsCompiled(article: String, file: String) throws {
    let blocks = Self.codeBlocks(of: try SourceTree.text("Sources/Library/Raft/Raft.docc/\(article).md"))
    let folder = file == "ThreeNodes" ? "RepositoryTests" : "Library/RaftTests/Documentation"
    #expect(blocks.first == (try SourceTree.text("Tests/\(folder)/\(file).swift")))
  }

  @Test("The application in the manual is the example package, without its test hooks")
  func applicationIsCompiled() throws {
    let blocks = Self.codeBlocks(of: try SourceTree.text("Sources/Library/Raft/Raft.docc/BuildingAnApplication.md"))
    let files = try SourceTree.files(below: "Examples/Counters/Sources", suffix: ".swift").map { try SourceTree.text($0) }
    let source = files.joined().replacing(#/ *try options\.reached.*\n/#, with: "")
    #expect(blocks.count == 7)
    for block in blocks { #expect(source.contains(block), "\(block)") }
  }

  @Test("The table of Fast Raft's names points to functions and lessons that exist")
  func names() throws {
    let table = try SourceTree.text("Sources/Library/Raft/Raft.docc/FastRaftNames.md")
    let core = try SourceTree.files(below: "Sources/Library/Raft", suffix: ".swift").map { try SourceTree.text($0) }.joined()
    let declared = Set(core.components(separatedBy: "func ").map { $0.prefix { $0.isLetter } })
    let functions = table.matches(of: #/`[A-Z]\w+\.(\w+)`/#).map(\.1)
    let lessons = table.matches(of: #/\| `([a-z-]+)` \|\n/#).map(\.1)
    #expect(functions.count > 5 && lessons.count > 20)
    #expect(Set(functions).subtracting(declared) == [])
    for lesson in lessons { #expect(try !SourceTree.text("Sources/Course/Lessons/\(lesson).lesson").isEmpty) }
  }

  @Test("The migration guide has a row for each switch that can set the configuration of etcd/raft's tests apart")
  func legacySwitches() throws {
    let files = try SourceTree.files(below: "Sources/Library/Raft/Legacy", suffix: ".swift").filter {
      $0.contains(#/Legacy/(Legacy|Etcd)/#)
    }
    let declarations = try files.flatMap { try SourceTree.text($0).matches(of: #/\n  (?:package )?(?:var|func) (\w+)/#) }
    let switches = Set(declarations.map(\.1)).subtracting(["release", "etcd"])
    let guide = try SourceTree.text("Sources/Library/Raft/Raft.docc/MigratingFromEtcdRaft.md")
    let section = try #require(guide.split(separator: "### What etcd/raft's tests show").dropFirst().first)
    let lastCells = section.split(separator: "\n").filter { $0.hasPrefix("|") }.compactMap { $0.split(separator: "|").last }
    let listed = Set(lastCells.flatMap { $0.matches(of: #/`(\w+)`/#).map(\.1) })
    #expect(switches.subtracting(listed) == [], "add a row for each of these")
    #expect(listed.subtracting(switches) == [], "these are gone")
    #expect(switches.count > 30)
  }

  @Test("The manual's durable counter matches the compiled one")
  func counterIsCompiled() throws {
    let blocks = Self.codeBlocks(of: try SourceTree.text("Sources/Library/Raft/Raft.docc/ADurableCounter.md"))
    #expect(blocks.first == (try SourceTree.text("RealNodes/Tests/RealNodesTests/Documentation/DurableCounter.swift")))
  }

  @Test("The manual's key-value server matches the compiled one")
  func serverIsCompiled() throws {
    let blocks = Self.codeBlocks(of: try SourceTree.text("Sources/Library/RaftServer/RaftServer.docc/RaftServer.md"))
    let file = try SourceTree.text("RealNodes/Sources/key-value-server/KeyValueServer.swift")
    #expect(blocks.first == file && file.split(separator: "\n").count < 60)
  }

  @Test("Every article is linked from the landing page, and every link resolves")
  func articles() throws {
    let catalogue = "Sources/Library/Raft/Raft.docc"
    let names = try SourceTree.files(below: catalogue, suffix: ".md").map { String($0.dropFirst(catalogue.count + 1).dropLast(3)) }
    let landing = try SourceTree.text("\(catalogue)/Raft.md")
    for name in names where name != "Raft" { #expect(landing.contains("<doc:\(name)>"), "\(name) is not on the landing page") }
    for name in names {
      for link in try SourceTree.text("\(catalogue)/\(name).md").matches(of: /<doc:([A-Za-z]+)>/) {
        #expect(names.contains(String(link.output.1)), "\(name) links to \(link.output.1), which does not exist")
      }
    }
  }

  /// The Swift code blocks of an article.
  private static func codeBlocks(of article: String) -> [String] {
    article.components(separatedBy: "```swift\n").dropFirst().compactMap { $0.components(separatedBy: "```").first }
  }
}
