import Explanations
import Raft
import Simulation
import TestSupport
import Testing

@Suite("Glossary") struct GlossaryTests {
  @Test func knowsEveryKindOfMessageAndTheWordsOfTheSpecification() throws {
    let rows = try SourceTree.text("Sources/Library/Raft/Raft.docc/FastRaftNames.md").split(separator: "\n").filter { $0.hasPrefix("| ") }
    let cells = rows.dropFirst(2).map { $0.dropFirst(2).split(separator: " |")[0].replacing("`", with: "") }
    let words = cells.flatMap { $0.split(separator: ", ") }.filter { !$0.hasPrefix("and ") }.map {
      String($0).replacing(#/^the /#, with: "")
    }
    #expect(words.contains("sparseAppend"))
    for name in words + MessageKind.allCases.map({ "\($0)" }) { #expect(Glossary.entry(for: name) != nil, "\(name)") }
  }

  @Test(
    "Lookup ignores case and punctuation",
    arguments: [
      ("joint configuration", "joint configuration"), ("Joint-Configuration", "joint configuration"), ("noop", "no-op"), ("HINTS", "hint"),
      ("self approved", "self-approved"), ("MsgFastVote", "fast vote"), ("quorum", "classic quorum"), ("fallback", "fall-back"),
      ("matchIndex", "match index"), ("commitIndex", "commit index"), ("lastApplied", "applied"), ("InstallSnapshot", "snapshot"),
      ("byzantine", "Byzantine fault"), ("paxos", "Fast Paxos"),
    ])
  func found(asked: String, word: String) { #expect(Glossary.entry(for: asked)?.word == word) }

  @Test("A rule's number finds the rule, and an unknown word finds nothing") func rules() {
    #expect(Glossary.entry(for: "r10")?.text == Rule.r10.citation)
    // A rule's glossary text already cites the rule, so `rules` is empty to avoid printing the citation twice.
    #expect(Glossary.entry(for: "L3")?.text == Rule.l3.citation && Glossary.entry(for: "L3")?.rules == [])
    #expect(Glossary.entry(for: "spoon") == nil && Glossary.entry(for: "") == nil && Glossary.entry(for: "s") == nil)
    #expect(Glossary.suggestions(for: "fast").first == "fast commit")
    #expect(Glossary.suggestions(for: "voter") == ["vote request", "voter", "eligible voter"])
  }

  @Test("Every entry is unique, consists of sentences and refers only to existing entries") func wellFormed() {
    var names: Set<String> = []
    for entry in Glossary.entries {
      #expect(entry.text.hasSuffix(".") && entry.text.count < 320 && !entry.text.contains("  "), "\(entry.word)")
      for name in [entry.word] + entry.aliases { #expect(names.insert(name).inserted, "\(name) is there twice") }
      for word in entry.related { #expect(Glossary.entry(for: word)?.word == word, "\(entry.word) refers to \(word)") }
    }
    for word in ["term", "commit index", "joint configuration", "hint", "self-approved", "fast quorum", "barrier"] {
      #expect(Glossary.entry(for: word)?.word == word)
    }
  }
}
