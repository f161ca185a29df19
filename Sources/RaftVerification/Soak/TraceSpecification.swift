/// The specification in TLA+ that traces are held against. It is part of the program, so that an installed one needs no files.
public enum TraceSpecification {
  /// The module that the model checker is given.
  public static let module = "FastRaftTrace"

  /// What the model checker reads beside the traces.
  public static let files: [(name: String, text: String)] = [
    ("FastRaft.tla", String(decoding: PackageResources.FastRaft_tla, as: UTF8.self)),
    ("\(module).tla", String(decoding: PackageResources.FastRaftTrace_tla, as: UTF8.self)),
    ("\(module).cfg", "CONSTANT None = None\nINIT Init\nNEXT Next\nVIEW Place\n"),
  ]
}
