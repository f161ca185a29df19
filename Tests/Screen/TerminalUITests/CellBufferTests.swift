import TerminalUI
import Testing

@Suite("CellBuffer")
struct CellBufferTests {
  @Test("Text is clipped to its rectangle on every side, and its end column is returned")
  func clipping() {
    var buffer = CellBuffer(size: Size(width: 10, height: 3))
    let room = Rect(x: 2, y: 1, width: 5, height: 1)
    #expect(buffer.write("abcdefgh", row: 0, column: -1, in: room) == 7)
    buffer.write("above", row: -1, in: room)
    buffer.write("below", row: 1, in: room)
    #expect(buffer.picture() == "\n  bcdef\n")
  }

  @Test("A wide character split by an edge becomes a space")
  func wideAtEdges() {
    var buffer = CellBuffer(size: Size(width: 7, height: 2))
    let room = Rect(x: 1, y: 0, width: 5, height: 2)
    buffer.write("界界界", row: 0, in: room)
    buffer.write("界界界", row: 1, column: -1, in: room)
    #expect(buffer.picture(trimsLines: false) == " 界界  \n  界界 ")
  }

  @Test("overwriting one half of a wide character blanks the other")
  func overwritingHalves() {
    var buffer = CellBuffer(size: Size(width: 6, height: 1))
    buffer.write("界界界", row: 0, in: buffer.bounds)
    buffer.write("x", row: 0, column: 1, in: buffer.bounds)
    buffer.write("y", row: 0, column: 4, in: buffer.bounds)
    #expect(buffer.picture(trimsLines: false) == " x界y ")
    #expect((0..<6).allSatisfy { buffer[$0, 0].width != 0 || buffer[$0 - 1, 0].width == 2 })
  }

  @Test("Control characters never reach a cell")
  func controlCharacters() {
    var buffer = CellBuffer(size: Size(width: 12, height: 1))
    buffer.write("a\u{1B}[2J\tb\u{202E}\r\nc", row: 0, in: buffer.bounds)
    #expect(buffer.picture() == "a\u{FFFD}[2J b c")
  }

  @Test("Combining marks stay with their base character, up to a limit")
  func marks() {
    var buffer = CellBuffer(size: Size(width: 4, height: 1))
    buffer.write("e" + String(repeating: "\u{301}", count: 40) + "x", row: 0, in: buffer.bounds)
    #expect(buffer[0, 0].character.unicodeScalars.count == 5)
    #expect(buffer[1, 0].character == "x")
  }

  @Test("A truncated line ends in an ellipsis")
  func ellipsis() {
    var buffer = CellBuffer(size: Size(width: 6, height: 2))
    buffer.write("leader dies", row: 0, in: buffer.bounds, ellipsis: "…")
    buffer.write("leader", row: 1, in: buffer.bounds, ellipsis: "…")
    #expect(buffer.picture() == "leade…\nleader")
  }

  @Test("Writing text keeps the background surface, and a fill replaces it")
  func surfaces() {
    var buffer = CellBuffer(size: Size(width: 8, height: 2))
    buffer.fill(buffer.bounds.row(0), surface: .statusBar)
    buffer.write("ok", .success, row: 0, column: 1, in: buffer.bounds)
    buffer.write("ok", .success, row: 1, column: 1, in: buffer.bounds)
    let bar = StyleRole.statusBar.letter
    #expect(buffer.surfacePicture() == String(repeating: bar, count: 8) + "\n")
    #expect(buffer[1, 0].style == Style(.success, on: .statusBar))
    buffer.fill(buffer.bounds)
    #expect(buffer == CellBuffer(size: buffer.size))
  }

  @Test("The selected row keeps its bold and underline")
  func selection() {
    var buffer = CellBuffer(size: Size(width: 4, height: 1))
    buffer.write("[a]", .committedFast, [.bold, .underline], row: 0, in: buffer.bounds)
    buffer.select(Rect(x: 0, y: 0, width: 4, height: 1))
    #expect(buffer.rolePicture() == String(repeating: StyleRole.selection.letter, count: 4))
    #expect(buffer.attributePicture() == "333")
  }

  @Test("Every role has a unique letter")
  func letters() {
    #expect(Set(StyleRole.allCases.map(\.letter)).count == StyleRole.allCases.count)
    #expect(StyleRole.text.letter == ".")
  }
}
