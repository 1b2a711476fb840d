# Hub's image with libldap, which reading a staff directory needs and Microsoft's base image lacks.
#   dotnet publish Silo -c Release -t:PublishContainer
#   docker build -f deploy/ldap.Dockerfile -t hub:ldap deploy
# Add --build-arg BASE=hub:full to keep the converters of deploy/Dockerfile.
ARG BASE=hub:latest
FROM ${BASE}
USER root
RUN apt-get update \
  && apt-get install -y --no-install-recommends libldap2 libldap-common \
  && rm -rf /var/lib/apt/lists/*
USER 10001
