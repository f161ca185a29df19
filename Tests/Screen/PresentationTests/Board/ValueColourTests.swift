import Presentation
import Runs
import Simulation
import TerminalUI
import TestSupport
import Testing

@Suite("A value keeps one colour") struct ValueColourTests {
  /// The colours of the self-approved entries on the screen.
  private func colours(_ driver: ScreenDriver) -> [(value: String, role: StyleRole)] {
    let buffer = driver.application.frame(size: Size(width: 160, height: 30), glyphs: .unicode)
    return (0..<buffer.size.height).flatMap { y in
      let line = String(buffer.row(y).map(\.character))
      return line.matches(of: /\( +(\w+)[ ≠]+\)/).map { match in
        (String(match.1), buffer[line.distance(from: line.startIndex, to: match.range.lowerBound), y].style.role)
      }
    }
  }

  @Test(arguments: ["P", "p\np\np\n", ":contend 2 a 3 b 4 c 5 d\n"]) func throughCollisionsAndRetries(opening: String) {
    for seed in Seeds.range(usual: 30, sample: 2) {
      let driver = ScreenDriver.opening(seed: seed)
      driver.type(opening)
      var known: [String: StyleRole] = [:]
      for _ in 0..<25 {
        let shown = colours(driver)
        for (value, role) in shown {
          #expect(known[value, default: role] == role, "seed \(seed), \(value)")
          known[value] = role
        }
        driver.type("}")
      }
      #expect(known.count > 1)
      #expect(Set(known.values).count == known.count, "seed \(seed)")
    }
  }
}
