import TerminalUI
import Testing

@Suite("A key does what the screen says") struct HintTruthTests {
  @Test(arguments: [
    ("?/slow down S3\n", ":slow 3"),
    ("u", "Nothing to undo."),
    (":put \t\n", "Usage: put"),
    ("|", "1-9 choose your own sides"),
    ("p\n\ts", "s release"),
    ("2p\n}:hold S3>S1 FastVote\n:drop S4>S1 FastVote\n}W", "Waiting is enough"),
    ("|\n2p\n}}}3t}}}}4p\n}}}}}}W", "‘x’ is waiting: S1 is a stale leader"),
    ("345x2p\n:wait 1000\n3X:settle\nF", "both lanes waited for a repair"),
    (":cut 2-1\n2p\n}}}}}C}}}}}}F", "The recommended settings take"),
    ("345x2p\n}}}3XLLL", "ms for a majority"),
    ("K24t}}u234t", "S2, S3 and S4 start an election"),
    (":add 6\n*", "The life of the change that makes S6 a voter"),
    ("345x2p\n:wait 2000\n", "Press W to see what is missing"),
    ("K3W", "S3 is not the leader"),
    (":new recommended\n:slow 4 300\n:slow 5 300\n4p\n:settle\n", "direct answered 2"),
    ("1p\n}K3t}}", "it waits for S3's no-op"),
  ])
  func after(keys: String, text: String) {
    let driver = ScreenDriver.opening()
    for key in keys {
      if key == "\t" { driver.press(.tab) } else { driver.type(String(key)) }
    }
    #expect(driver.words(120, 36).contains(text))
  }
}
