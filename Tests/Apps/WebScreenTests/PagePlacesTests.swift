import Foundation
import TestSupport
import Testing

@Suite("The page keeps its places and captions across a reload") struct PagePlacesTests {
  @Test func aLinkAsksNothingAndTheWayBackSurvives() throws {
    let page = try PageDriver()
    try page.press("K")
    let link = try page.link()
    try page.send("link", "fast-raft-in-ten-minutes/13")
    try page.send("link", "lesson/reads")
    #expect(page.place.prefix(2) == ["lesson", "reads"] && page.copies.count == 1)
    let reloaded = try page.reloaded().reloaded()
    try reloaded.press("q")
    #expect(reloaded.card["pageNumber"] as? Int == 13, "\(reloaded.card)")
    try reloaded.press("q")
    #expect(try reloaded.link() == link)
    try reloaded.press("q")
    #expect(reloaded.place[0] == "welcome")
  }

  @Test(arguments: ["", "fast-commit"]) func workThatWasLeftIsInTheContents(nextLink: String) throws {
    let page = try PageDriver()
    try page.press("K")
    let link = try page.link()
    try page.send("link", nextLink)
    let copy = try #require(page.copies.values.first)
    let later = try PageDriver()
    try later.send("copies", "key", "", "just now", copy)
    try later.press("O")
    try later.send("pick", "choice 0")
    try later.send("pick", "choice 1")
    #expect(later.effects("readCopy") == [["key"]])
    try later.send("reopen", "key", copy)
    #expect(later.effects("replaceCopy") == [["key"]] && later.copies.count == 1)
    #expect(try later.link() == link)
  }

  @Test func aRevisedTalkOutlastsAReloadAndIsOfferedLater() throws {
    let page = try PageDriver(view: "stage")
    try page.send("open", "mine.fastraft", "# Mine\ncampaign 1\nsettle\ncaption One\npropose 2 x\ncaption Two\n")
    try page.press("K")
    try page.send("command", "caption Down")
    try page.send("type", "\" and ou")
    let reloaded = try page.reloaded()
    #expect(reloaded.effects("restored").count == 1 && reloaded.copies.count == 1)
    try reloaded.press("t", "Enter")
    #expect(reloaded.card["title"] as? String == "Down and out" && reloaded.card["pageCount"] as? Int == 3)
    let later = try PageDriver()
    try later.send("copies", "key", "", "just now", try #require(reloaded.copies.values.first))
    try later.send("open", "mine.fastraft", "# Mine\ncampaign 1\ncaption One\n")
    #expect(later.effects("offerCopy") == [["key", "just now"]])
  }

  @Test func theStorageOfRelease12Opens() throws {
    let text = try SourceTree.text("Tests/Compatibility/52a4ef73/browser-storage.json")
    let visits = try #require(try JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: [String: [String: String]]])
    var saved = ""
    for stored in visits.values.flatMap({ [$0["sessionStorage"]?["state"], $0["localStorage"]?["unsaved"]] }).compactMap({ $0 }) {
      let state = try #require(try JSONSerialization.jsonObject(with: Data(stored.utf8)) as? [String: Any])
      let page = try PageDriver()
      try page.send("restore", [state["work"] as? String ?? ""] + (state["place"] as? [Any] ?? []).map { "\($0)" })
      #expect(page.problems.isEmpty && page.effects("restored").count == 1)
      for copy in page.copies.values {
        let later = try PageDriver()
        try later.send("reopen", "key", copy)
        try later.send("command", "save a")
        saved += later.effects("download").map { $0[1] }.joined()
      }
    }
    #expect(saved.contains("propose 3 kept\ncrash 5") && saved.contains("propose 2 kept"))
  }

  @Test func theStorageOfRelease13Opens() throws {
    let text = try SourceTree.text("Tests/Compatibility/322085bb/browser-storage.json")
    let visits = try #require(try JSONSerialization.jsonObject(with: Data(text.utf8)) as? [String: [String: [String: String]]])
    func object(_ json: String?) throws -> [String: Any] {
      try #require(try JSONSerialization.jsonObject(with: Data((json ?? "").utf8)) as? [String: Any])
    }
    var copies: Set<String> = []
    for visit in visits.values {
      let state = try object(visit["sessionStorage"]?["state"])
      let page = try PageDriver()
      try page.send("restore", [state["work"] as? String ?? ""] + (state["place"] as? [Any] ?? []).map { "\($0)" })
      #expect(page.problems.isEmpty && page.effects("restored").count == 1 && page.work.contains("rules=0.13"))
      for (key, stored) in visit["localStorage"] ?? [:] where key.hasPrefix("place ") {
        let copy = try object(stored)
        copies.insert(["lines", "ending"].compactMap { copy[$0] as? String }.joined())
      }
    }
    var saved = ""
    for copy in copies.sorted() {
      let page = try PageDriver()
      try page.send("reopen", "key", copy)
      try page.send("command", "save a")
      #expect(page.problems.isEmpty)
      saved += page.effects("download").map { $0[1] }.joined()
    }
    #expect(copies.count == 3 && saved.contains("propose 3 kept\ncrash 5") && saved.contains("propose 2 kept"))
    #expect(saved.matches(of: /rules=\S+/).map { String($0.output) } == ["rules=0.13", "rules=0.13", "rules=0.13"])
  }

  @Test func aCaptionedRunPlaysAsATalk() throws {
    let page = try PageDriver(view: "stage")
    try page.send("system", "dark", "still")
    try page.press("P")
    try page.send("command", "caption Two <b>rivals</b>")
    try page.press("}")
    try page.send("command", "caption Votes")
    let recording = try page.reloaded()
    try recording.press("v")
    #expect(recording.card["title"] as? String == "Two <b>rivals</b>")
    #expect(try recording.reloaded().card["title"] as? String == "Two <b>rivals</b>")
    try recording.press("PageDown")
    #expect(try recording.reloaded().card["title"] as? String == "Votes")
  }
}
