import ClusterView
import Narration
import Runs
import Testing

@Suite("Searching the events") struct EventSearchTests {
  @Test(arguments: [
    ("v5", SearchPattern.Fit?.some(.partOfWord)), ("V50", .wholeWords), ("commits 'v50'.", .wholeWords), ("commits v50", .wholeWords),
    ("S1", .wholeWords), ("mits", .partOfWord), ("v500", nil), ("'", nil),
  ])
  func fit(text: String, fit: SearchPattern.Fit?) {
    #expect(SearchPattern(text).fit(in: ["S1's successor commits ‘v50’."]) == fit)
  }

  @Test func wholeWordsComeFirst() throws {
    let texts = ["v5", "v50", "", "v51", "v5"]
    var search = EventSearch("v5")
    var events = [3]
    var notes: [String] = []
    for _ in 0..<5 {
      let next = search.advance(from: events.last!, of: 5, isForward: true) { $0.matches(in: $1) { [texts[$0 - 1]] } }
      let found = try #require(next)
      events.append(found.match.event)
      notes.append(found.note)
    }
    #expect(events == [3, 5, 1, 2, 4, 5])
    #expect(notes[0] == "match 2 of 2 (and 2 inside longer words)")
    #expect(notes[2] == "match 1 of 2 inside longer words")
  }

  @Test func aLongRunIsReadOnlyAsFarAsTheMatch() {
    let length = EventSearch.sectionLength
    var search = EventSearch("x")
    var lastRead = 0
    let found = search.advance(from: 0, of: 9 * length, isForward: true) { pattern, events in
      lastRead = events.upperBound
      return pattern.matches(in: events) { [$0 == length + 7 ? "x" : ""] }
    }
    #expect(found?.note == "match 1 of 1 in events \(length + 1) to \(2 * length)")
    #expect(lastRead == 2 * length)
  }

  @Test func theHeadlineOfEachWaveIsFound() throws {
    var run = try Run("nodes=5 fast", "propose 2 x; propose 4 y")
    var headlines: [String] = []
    for _ in 0..<5 {
      let start = run.cursor
      _ = run.simulateWave()
      headlines.append(try #require(run.news(since: start)).headline.lead)
    }
    for headline in headlines {
      #expect(!run.matches(of: SearchPattern(headline), in: 1...run.eventCount, steps: []).isEmpty, "\(headline)")
    }
  }
}
