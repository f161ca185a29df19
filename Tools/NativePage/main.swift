import Platform
import WebScreen

// Runs the web page's screen natively, for comparison with the WebAssembly module. Each request on standard input follows its length, as
// four little-endian bytes. Each response is one line of standard output.

func readInput(count: Int) -> [UInt8]? {
  SystemFile.bytes(from: STDIN_FILENO, countMax: count).flatMap { $0.count == count ? $0 : nil }
}

var screen: WebScreen = WebScreen()
while let header = readInput(count: 4), let request = readInput(count: header.reversed().reduce(0) { $0 << 8 | Int($1) }) {
  _ = SystemFile.write(String(decoding: screen.respond(to: request), as: UTF8.self) + "\n", to: STDOUT_FILENO)
}
