extension DirectState: StateEncodable {
  package func encode(into encoder: inout StateEncoder) {
    encoder.encode(evidence)
    encoder.encode(isSuspended)
    encoder.encode(heldHandovers)
  }
}
