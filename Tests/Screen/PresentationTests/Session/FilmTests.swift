import ClusterView
import Raft
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@testable import Pictures
@testable import Presentation

@Suite("Every frame of a playing run tells its story") struct FilmTests {
  private static let size = Size(width: 100, height: 30)
  private static let modes = ["fast", "recommended", "classic"]
  /// A commit, a collision, two failovers and a partition.
  private static let stories = ["p\n", "P", "p\n}}K", "p\nK", ":partition 1 2\n2p\n4p\n"]

  private func opening(_ mode: String, seed: UInt64) throws -> ScreenDriver {
    let settings = try ScenarioSettings.parse("cluster nodes=5 seed=\(seed) \(mode) drop-when-down", rules: .current)
    let driver = ScreenDriver(ClusterScreen(run: Start(newCluster: settings).run))
    driver.application.isAnimationEnabled = true
    return driver
  }

  /// Plays for a time, and hands over the first frame and each one that follows an event, with its time.
  private func film(_ driver: ScreenDriver, milliseconds: Int, _ check: (CellBuffer, Int) throws -> Void) rethrows {
    var cursor: Int?
    for time in stride(from: 0, to: milliseconds, by: Pace.frameMilliseconds) {
      if cursor != driver.application.run.cursor { try check(driver.application.frame(size: Self.size, glyphs: .unicode), time) }
      cursor = driver.application.run.cursor
      guard driver.application.wakeAfterMilliseconds != nil else { return }
      _ = driver.application.elapse(milliseconds: Pace.frameMilliseconds)
    }
  }

  /// Plays a story to its end, and heals a partition on the way.
  private func watch(_ keys: String, in mode: String, seed: UInt64) throws -> (watcher: FilmWatcher, lastPicture: String) {
    let driver = try opening(mode, seed: seed)
    driver.type(keys + " ")
    let start = driver.application.run.cursor
    var watcher = FilmWatcher()
    var picture = ""
    let actMilliseconds = 28_000
    for act in 0..<(keys.contains("partition") ? 2 : 1) {
      if act == 1 {
        watcher.expectAction()
        driver.type("C")
      }
      try film(driver, milliseconds: actMilliseconds) { frame, time in
        picture = frame.picture()
        var errors = wordErrors(in: frame, driver.application.run.cluster)
        errors += watcher.errors(in: frame, of: driver.application, at: act * actMilliseconds + time)
        try #require(errors.isEmpty, "seed \(seed)\n\(picture)")
      }
    }
    #expect(FilmWatcher.endingErrors(of: driver.application, playedFrom: start).isEmpty, "seed \(seed)\n\(picture)")
    return (watcher, picture)
  }

  /// Fifteen seeds in a row cover every story in every mode.
  @Test func freePlayAndPresenting() throws {
    for seed in Seeds.chosen(usual: 60, sample: [2, 6, 47]) {
      let keys = (seed % 2 == 0 ? "v" : "") + Self.stories[Int(seed % 5)]
      let watcher = try watch(keys, in: Self.modes[Int(seed % 3)], seed: seed).watcher
      #expect(!watcher.widths.isEmpty && watcher.banners.count > 1)
    }
  }

  @Test func aCollisionEndsOnItsCauseAndBothCommits() throws {
    let picture = try watch("v35P", in: "fast", seed: 1).lastPicture
    #expect(picture.contains(/│ +x +y +index/) && picture.matches(of: /commits/).count == 2, "\(picture)")
  }

  @Test func aPartitionTellsOneResendAndItsHealing() throws {
    let banners = try watch("v" + Self.stories[4], in: "fast", seed: 1).watcher.banners
    #expect(banners.count { $0.contains("again") } == 1, "\(banners)")
    #expect(!banners.contains { $0.contains("are dropped") }, "\(banners)")
    #expect(banners.contains("The network is healed."), "\(banners)")
  }

  @Test func resendsAreCountedInTheColumnOfTheProposal() throws {
    let driver = try opening("fast", seed: 1)
    driver.type("vp\n}K ")
    var pictures: [String] = []
    film(driver, milliseconds: 12_000) { frame, _ in pictures.append(frame.picture()) }
    #expect(pictures.contains { $0.contains("propose ×3") })
    #expect(pictures.allSatisfy { $0.matches(of: /\+vote/).count == 1 })
  }

  private func pictures(ofRecommended keys: String, seed: UInt64) throws -> [String] {
    let driver = try opening("recommended", seed: seed)
    driver.type(keys + " ")
    var pictures: [String] = []
    film(driver, milliseconds: 28_000) { frame, _ in pictures.append(frame.picture()) }
    return pictures
  }

  /// With these seeds, the proposer commits before the leader does, and replies are still in flight.
  @Test(arguments: [1, 3] as [UInt64]) func aDirectCommitStaysInView(seed: UInt64) throws {
    let pictures = try pictures(ofRecommended: "vp\n", seed: seed)
    let ending = pictures.drop { !$0.contains("S2 commits ‘x’ directly") }
    try #require(ending.count > 5)
    for picture in ending {
      let voteColumnCount = picture.matches(of: /for x/).count
      try #require(picture.contains(/S2 ─.*commits/), "\(picture)")
      try #require(voteColumnCount == 1, "\(picture)")
      try #require(!picture.contains("timer"), "\(picture)")
    }
  }

  @Test func theLegendKeepsItsMarksInPlace() throws {
    let legends = try pictures(ofRecommended: "p\n", seed: 1).compactMap { $0.firstMatch(of: /.*self-approved.*/)?.output }
    let last = try #require(legends.last)
    #expect(legends.contains { $0.contains("not on disk") })
    #expect(legends.allSatisfy { $0.hasPrefix(last) })
  }

  @Test(arguments: [
    ("classic", "K:campaign 5 with 3 4\nKd1X:campaign 1 with 2 3\n"),
    ("recommended", ":isolate 1\n:propose 1 a\n:propose 3 b\n}}:wait 4000\n"),
    ("recommended", ":crash 4\n:transfer 4\n:propose 2 a\n}}:wait 3000\n"),
  ])
  func aPausedPictureIsInTheOrderOfTime(mode: String, keys: String) throws {
    let driver = try opening(mode, seed: 1)
    driver.type(keys)
    let picture = driver.picture(120, 36)
    let columns = try #require(driver.application.input.columns)
    #expect(columns.places.count > 1 && FilmWatcher.orderErrors(in: columns).isEmpty, "\(picture)")
  }

  @Test(arguments: ["p\n}}}", "vP}}}}"]) func aPausedPictureHasWhatIsInFlight(keys: String) throws {
    let driver = try opening("fast", seed: 1)
    driver.type(keys)
    let picture = driver.picture(200, 50)
    let drawn = driver.application.input.columns?.places.flatMap(\.fans).flatMap(\.messages).map(\.number) ?? []
    let inFlight = driver.application.run.messagesInFlight.map(\.number)
    #expect(!inFlight.isEmpty && inFlight.allSatisfy(drawn.contains), "\(picture)")
  }

  @Test func aSlideRestsOnOnePicture() throws {
    let drivers = try [0, 1].map { _ in try opening("fast", seed: 1) }
    for driver in drivers {
      driver.command("open fast-raft-in-ten-minutes")
      driver.press(.escape)
    }
    drivers[1].application.isAnimationEnabled = false
    for slide in 2...Sample.size(9, full: 23) {
      for driver in drivers { driver.press(.pageDown) }
      film(drivers[0], milliseconds: 60_000) { _, _ in }
      drivers[1].wait(60_000)
      let pictures = drivers.map { $0.picture(Self.size.width, Self.size.height) }
      try #require(pictures[0] == pictures[1], "slide \(slide)\n\(pictures.joined())")
    }
  }

  @Test func aFailoverRestsOnItsEnd() throws {
    let driver = try opening("fast", seed: 1)
    driver.type("vp\n}}K ")
    var frames: [String] = []
    film(driver, milliseconds: 24_000) { frame, _ in frames.append(frame.picture()) }
    let leader = try #require(driver.application.run.leaderID)
    let ending = frames.drop { !$0.contains("S\(leader) now leads term 2; ‘x’ is committed.") }
    #expect(ending.count > 10)
    #expect(ending.allSatisfy { $0.contains("now leads term 2") && $0.contains("commits") })
    #expect(!frames.contains { $0.contains("are dropped") })
  }

  @Test func theTalkNeverSpeaksAhead() throws {
    let driver = try opening("fast", seed: 1)
    driver.command("open fast-raft-in-ten-minutes")
    driver.press(.escape)
    for slide in 2...Sample.size(9, full: 23) {
      _ = driver.application.frame(size: Self.size, glyphs: .unicode)
      driver.press(.pageDown)
      var watcher = FilmWatcher()
      try film(driver, milliseconds: 60_000) { frame, time in
        // The slide comes to rest on its paused picture, which may have other columns.
        if driver.application.session.playback.movement == nil { watcher.expectNewColumns() }
        let errors = wordErrors(in: frame, driver.application.run.cluster) + watcher.errors(in: frame, of: driver.application, at: time)
        try #require(errors.isEmpty, "slide \(slide)\n\(frame.picture())")
      }
    }
  }

  @Test func aRaceHasOneClock() throws {
    var leadCount = 0
    for seed in Seeds.chosen(usual: 24, sample: [1]) {
      let driver = try opening(Self.modes[Int(seed / 4 % 2)], seed: seed)
      driver.type("vF" + ["P", "", "p\nK", "P"][Int(seed % 4)] + " ")
      var rulers: Set<[Int]> = []
      for _ in 0..<Sample.size(40, full: 150) where driver.application.wakeAfterMilliseconds != nil {
        _ = driver.application.elapse(milliseconds: 250)
        let frame = driver.application.frame(size: Self.size, glyphs: .unicode)
        let picture = frame.picture()
        let waits = picture.matches(of: /(\d+) ms so far/).map(\.1)
        try #require(Set(waits).count <= 1, "seed \(seed)\n\(picture)")
        let bars = (0..<frame.size.height).filter { String(frame.row($0).map(\.character)).contains("so far") }
        let lengths = bars.map { y in frame.row(y).count { $0.style.attributes.contains(.reverse) } }
        try #require(Set(lengths).count <= 1, "seed \(seed)\n\(picture)")
        if let ruler = picture.split(separator: "\n").first(where: { $0.contains("│delay") }) {
          rulers.insert(Array(ruler.enumerated().filter { $0.element == "│" }.map(\.offset).prefix(4)))
        }
        guard let lead = picture.firstMatch(of: /(Fast Raft|recommended settings|Classic Raft) (answer|commit)s? ‘/) else { continue }
        leadCount += 1
        let own = lead.1 == "Classic Raft" ? "classic" : "fast"
        let bar = lead.1 == "Classic Raft" ? "classic Raft" : lead.1.replacing(" settings", with: "")
        let isTrue = lead.2 == "commit" ? !picture.contains("\(own) 0/") : !picture.contains(try Regex(" \(bar) +\\d+ ms so far"))
        try #require(isTrue, "seed \(seed)\n\(picture)")
      }
      #expect(rulers.count == 1, "seed \(seed)")
    }
    #expect(leadCount > 0)
  }

  @Test func aRaceRedrawsNoArrow() throws {
    let driver = try opening("recommended", seed: 1)
    driver.type("vF ")
    var arrived: Set<[Int]> = []
    for _ in 0..<100 where driver.application.wakeAfterMilliseconds != nil {
      _ = driver.application.elapse(milliseconds: 100)
      let frame = driver.application.frame(size: Self.size, glyphs: .unicode)
      let isKept = arrived.allSatisfy { frame[$0[0], $0[1]].character == "▶" || frame[$0[0], $0[1]].style.attributes.contains(.reverse) }
      try #require(isKept, "\(frame.picture())")
      for y in 0..<Self.size.height { arrived.formUnion((0..<Self.size.width).filter { frame[$0, y].character == "▶" }.map { [$0, y] }) }
    }
    #expect(arrived.count > 10)
  }

  @Test func aMessageIsALabelForAnAudience() throws {
    let driver = try opening("fast", seed: 1)
    driver.type("vp\n ")
    _ = driver.picture(100, 30)
    driver.wait(1500)
    let frame = driver.application.frame(size: Self.size, glyphs: .unicode)
    let filled = (0..<frame.size.height).map { y in String(frame.row(y).filter { $0.style.attributes.contains(.reverse) }.map(\.character))
    }
    #expect(filled.contains { $0.contains(" vote x ") })
  }

  @Test func anAnimationHasTheSameWords() throws {
    let driver = try opening("fast", seed: 1)
    driver.type("p\n}}K ")
    let start = driver.application.run.cursor
    driver.wait(20_000)
    let film = ScreenFilm(driver.application, size: Self.size, glyphs: .unicode, theme: Theme(name: "dark"))
    let events = start...driver.application.run.cursor
    for text in [film.animation(of: events, part: nil).text, film.recording(of: events).text] { #expect(text.contains("now leads term 2")) }
  }

  /// Compares what the sentences claim with the nodes' labels, the tallies and the cluster.
  private func wordErrors(in frame: CellBuffer, _ cluster: Cluster) -> [String] {
    let picture = frame.picture()
    var errors: [String] = []
    let committed = (0...cluster.commits.lastIndex).compactMap { cluster.commits[$0]?.value.tag }
    for claim in picture.matches(of: /S(\d) commits ‘(\w)’/) {
      let isStillCounting = picture.contains(try! Regex(" \(claim.2) +S.*  S\(claim.1) has \\d \\w+, needs"))
      if !committed.contains(String(claim.2)) || isStillCounting { errors.append(String(claim.0)) }
    }
    for claim in picture.matches(of: /(?:; |and )‘(\w)’ is committed|client for ‘(\w)’/) {
      if !committed.contains(String(claim.1 ?? claim.2 ?? "")) { errors.append(String(claim.0)) }
    }
    for claim in picture.matches(of: /S(\d) (?:is elected leader of|now leads) term (\d+)/) {
      if !picture.contains(try! Regex("S\(claim.1) LEADER +t\(claim.2)")) { errors.append(String(claim.0)) }
    }
    for claim in picture.matches(of: /S(\d) won with/) {
      if !cluster.elections.elections.contains(where: { $0.isWon && "\($0.candidate)" == claim.1 }) { errors.append(String(claim.0)) }
    }
    for row in picture.split(separator: "\n") where row.contains("enough are in flight") {
      if row.prefix(while: { $0 != "┃" }).contains("·") { errors.append(String(row)) }
    }
    return errors
  }
}
