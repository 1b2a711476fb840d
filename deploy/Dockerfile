# Hub's image with the converters for slides, HEIC pictures and videos. From the repository's root:
#   dotnet publish Silo -c Release -t:PublishContainer
#   docker build -t hub:full deploy
#   docker run --rm --read-only --tmpfs /tmp -v /data hub:full check
# LibreOffice needs a writable /tmp, whatever TMPDIR says.
ARG BASE=hub:latest
FROM ${BASE}
USER root
# Microsoft's image is Ubuntu, whose libheif decodes no HEVC without the plugin.
# No version is pinned, so that each build brings the latest security fixes.
RUN apt-get update \
  && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
    ffmpeg \
    fonts-liberation \
    fonts-noto-cjk \
    libheif-examples \
    libheif-plugin-libde265 \
    libreoffice-impress \
    libreoffice-writer \
  && rm -rf /var/lib/apt/lists/* \
  && install -d -o 10001 -g 10001 /backups
USER 10001
