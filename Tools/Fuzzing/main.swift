// Fuzzes the parsers of untrusted input. In a normal build, this program replays input files. It prints each file's name first, so that a
// crash can be traced to the file that caused it. When built by `Tools/Fuzzing/fuzz`, the program generates inputs with libFuzzer.
//
// Usage: fuzz-inputs DIRECTORY       (one subdirectory of inputs per target)
//        fuzz-inputs TARGET FILE …

import Platform

#if FUZZING
  typealias Words = UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>

  @_silgen_name("LLVMFuzzerRunDriver")
  func runFuzzer(
    _ count: UnsafeMutablePointer<CInt>, _ words: UnsafeMutablePointer<Words>, _ take: @convention(c) (UnsafePointer<UInt8>?, Int) -> CInt
  )
    -> CInt

  let target = FuzzTarget(rawValue: CommandLine.arguments.dropFirst().first ?? "") ?? .scenario
  /// libFuzzer requires this symbol even though the callback is passed explicitly.
  @_cdecl("LLVMFuzzerTestOneInput")
  public func takeInput(_ bytes: UnsafePointer<UInt8>?, _ count: Int) -> CInt {
    target.take(Array(UnsafeBufferPointer(start: bytes, count: count)))
    return 0
  }

  // Skip our own argument and pass the rest to libFuzzer.
  var count = CommandLine.argc - 1
  var words = CommandLine.unsafeArgv + 1
  exit(runFuzzer(&count, &words, takeInput))
#else
  func take(_ path: String, _ target: FuzzTarget) {
    print("\(target) \(path)")
    fflush(nil)
    guard let bytes = SystemFile.bytes(of: path, countMax: 1 << 20) else { exit(2) }
    target.take(bytes)
  }

  let arguments = CommandLine.arguments.dropFirst()
  if let target = arguments.first.flatMap(FuzzTarget.init) {
    for path in arguments.dropFirst() { take(path, target) }
  } else {
    for target in FuzzTarget.allCases {
      let directory = "\(arguments.first ?? ".")/\(target)"
      for name in try FileManager.default.contentsOfDirectory(atPath: directory).sorted() { take("\(directory)/\(name)", target) }
    }
  }
#endif
