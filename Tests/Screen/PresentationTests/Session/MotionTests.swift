import Presentation
import TerminalUI
import Testing

@Suite("Deliveries are animated without blocking input") struct MotionTests {
  /// Two screens with a proposal in flight, one with animation and one without.
  private func stages() throws -> (moving: ScreenDriver, still: ScreenDriver) {
    let (moving, still) = (try ScreenDriver(), try ScreenDriver())
    moving.application.isAnimationEnabled = true
    for driver in [moving, still] {
      driver.type("p")
      driver.press(.enter)
      _ = driver.picture(120, 36)
    }
    return (moving, still)
  }

  @Test("the message moves first, and its effects appear when it arrives")
  func travels() throws {
    let (moving, still) = try stages()
    moving.type("l")
    still.type("l")
    let after = still.picture(120, 36)
    var pictures = [moving.picture(120, 36)]
    while let pause = moving.application.wakeAfterMilliseconds {
      #expect(pause <= 40 && pictures.count < 10)
      _ = moving.application.elapse(milliseconds: pause)
      pictures.append(moving.picture(120, 36))
    }
    #expect(Set(pictures).count > 4 && pictures.last == after)
    // Only the messages in flight are animated. The logs do not change until the last frame.
    let logs = pictures.map { $0.split(separator: "\n", omittingEmptySubsequences: false)[5..<19].map { $0.dropFirst(74) }.joined() }.map {
      String($0)
    }
    #expect(Set(logs.dropLast()).count == 1 && logs.last != logs.first)
  }

  @Test("a key cancels the animation and has its usual effect")
  func keysGoFirst() throws {
    let (moving, still) = try stages()
    for key in "lllhlKtll" {
      moving.type(String(key))
      _ = moving.picture(120, 36)
      still.type(String(key))
    }
    _ = moving.application.elapse(milliseconds: 1000)
    #expect(moving.picture(120, 36) == still.picture(120, 36))
    #expect(moving.application.wakeAfterMilliseconds == nil)
  }
}
