import BuiltInFiles

/// The TLA+ specification that traces are validated against. It is embedded so that an installed executable needs no extra files.
package enum StateTraceSpecification {
  /// The name of the root module to pass to the model checker.
  package static let module = "FastRaftTrace"

  /// The files that the model checker needs in addition to the traces.
  package static let files: [(name: String, text: String)] = [
    ("FastRaft.tla", BuiltInFile.text("FastRaft.tla")),
    ("\(module).tla", BuiltInFile.text("FastRaftTrace.tla")),
    ("\(module).cfg", "CONSTANT None = None\nINIT Init\nNEXT Next\nVIEW Place\n"),
  ]
}
