// Takes what comes from outside apart. In an ordinary build it reads files, and names each before it does, so that whoever started it knows which one
// ended it. Built by `Tools/Fuzzing/fuzz`, it makes up inputs of its own with libFuzzer.
//
// Usage: fuzz-inputs DIRECTORY       a folder for each target, with the inputs in it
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
  /// Under this name libFuzzer looks for it too, though it is handed over.
  @_cdecl("LLVMFuzzerTestOneInput")
  public func takeInput(_ bytes: UnsafePointer<UInt8>?, _ count: Int) -> CInt {
    target.take(Array(UnsafeBufferPointer(start: bytes, count: count)))
    return 0
  }

  // The first word is ours; libFuzzer gets the others.
  var count = CommandLine.argc - 1
  var words = CommandLine.unsafeArgv + 1
  exit(runFuzzer(&count, &words, takeInput))
#else
  /// Reads a file as a target does.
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
