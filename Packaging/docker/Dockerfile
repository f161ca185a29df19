# The build context is the package root: docker build -f Packaging/docker/Dockerfile -t fastraft-node .
FROM swift:6.3-bookworm AS build
COPY . /fastraft
WORKDIR /fastraft/RealNodes
RUN swift build -c release --product fastraft-node --static-swift-stdlib -debug-info-format none \
  && strip -o /fastraft-node .build/release/fastraft-node

FROM debian:bookworm-slim
COPY --from=build /fastraft-node /usr/local/bin/fastraft-node
ENTRYPOINT ["fastraft-node"]
