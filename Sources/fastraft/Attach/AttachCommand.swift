import ArgumentParser
import RaftSession
import UserFiles

/// `fastraft attach`: a cluster that runs, on the screen.
struct AttachCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "attach",
    abstract: "Watch real nodes while they run, go back in time, and ask why.",
    usage:
      "fastraft attach <host:port> ... [--plain] [--orders <host:port> --token-file <path>] [--certificate <path> --key <path> --authority <path>]",
    discussion: """
      An address is a node's port for observers. fastraft serve --nodes 3 opens one for each of its nodes and prints this command. \
      The screen goes with the cluster. You can go back while the cluster runs. As soon as you act, you are in a simulation \
      that begins there; the cluster itself does not notice. Nodes on other machines ask for a certificate, or are reached with \
      ssh -L 7201:127.0.0.1:7201 HOST.

      With --orders your keys act on the real nodes, as long as you are at the newest event. The nodes must have been started with \
      --allow-faults.
      """)

  @Argument(help: ArgumentHelp("The ports for observers, one of each node.", valueName: "host:port"))
  var addresses: [String]

  @Flag(name: .long, help: "Print what happens as lines of text instead of a screen, until you end it.")
  var plain = false

  @Option(help: ArgumentHelp("Where nodes take orders for faults. The option may be repeated.", valueName: "host:port"))
  var orders: [String] = []

  @Option(help: ArgumentHelp("The file with the token that the nodes ask for with an order.", valueName: "path"), completion: .file())
  var tokenFile: String?

  @OptionGroup var certificates: CertificateOptions

  @OptionGroup var look: LookOptions

  @OptionGroup var audience: AudienceOptions

  func validate() throws {
    if orders.isEmpty != (tokenFile == nil) { throw ValidationError("attach: expected --orders and --token-file together") }
    if plain && !orders.isEmpty { throw ValidationError("attach: --orders is for the screen; it is not accepted with --plain") }
    if plain && audience.isGiven {
      throw ValidationError("attach: --present and --autoplay are for the screen; they are not accepted with --plain")
    }
  }

  func run() throws {
    let feed = try LiveFeed(addresses: addresses, certificates: certificates.arguments)
    let setting = try ScreenSetting(look)
    if plain { return try PlainObserver(names: audience.naming.with(setting.configuration) ?? .etcd).watch(feed) }
    let sender = try tokenFile.map { try OrderSender(addresses: orders, tokenFile: $0) }
    try feed.show(title: addresses.joined(separator: " "), setting, audience, orders: sender)
  }
}
