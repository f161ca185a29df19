import ArgumentParser
import Runs
import UserFiles

/// `fastraft attach`: shows a running cluster on the screen.
struct AttachCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "attach",
    abstract: "Watch running nodes, step back through their events, and see why each happened.",
    usage:
      "fastraft attach <host:port> ... [--plain] [--faults <host:port> --token-file <path>] [--certificate <path> --key <path> --authority <path>]",
    discussion: """
      Each address is a node's observer port. fastraft serve --nodes 3 opens one for each node and prints this command. The screen shows \
      the cluster live, and you can step back through recent events while it runs. Any action, such as crashing a node, starts a \
      simulation from that point and does not affect the real cluster. To reach a node on another machine, use a certificate or a tunnel \
      such as ssh -L 7201:127.0.0.1:7201 HOST.

      With --faults, your key presses act on the real nodes as long as you are viewing the latest event. The nodes must have been started \
      with --allow-faults.
      """)

  @Argument(
    help: ArgumentHelp(
      "The address at which each node streams its events (its observer port), as printed by fastraft serve.", valueName: "host:port"))
  var addresses: [String]

  @Flag(name: .long, help: "Print events as lines of text until interrupted, instead of opening the interactive screen.")
  var plain = false

  @Option(
    help: ArgumentHelp(
      "Send fault commands, such as crashes and partitions, to the real nodes at this address. The option may be repeated.",
      valueName: "host:port"))
  var faults: [String] = []

  @Option(help: ArgumentHelp("The file that contains the secret token for fault commands.", valueName: "path"), completion: .file())
  var tokenFile: String?

  @OptionGroup var certificates: CertificateOptions

  @OptionGroup var look: DisplayOptions

  @OptionGroup var audience: PresentationOptions

  func validate() throws {
    if faults.isEmpty != (tokenFile == nil) { throw ValidationError("attach: expected --faults and --token-file together") }
    if plain && !faults.isEmpty { throw ValidationError("attach: --faults cannot be used with --plain") }
    if plain && audience.isGiven { throw ValidationError("attach: --present and --autoplay cannot be used with --plain") }
  }

  func run() throws {
    let feed = try LiveFeed(addresses: addresses, certificates: certificates.arguments)
    let setting = try ScreenSetting(look)
    if plain { return try PlainObserver(names: audience.naming.with(setting.configuration) ?? .etcd).watch(feed) }
    let sender = try tokenFile.map { try FaultSender(addresses: faults, tokenFile: $0) }
    try feed.show(title: addresses.joined(separator: " "), setting, audience, faultSender: sender)
  }
}
