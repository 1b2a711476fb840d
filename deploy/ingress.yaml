# The way in to kubernetes.yaml, for the controller ingress-nginx. Put in your own host name, then:
#   kubectl create secret tls hub-tls --cert=fullchain.pem --key=privkey.pem
#   kubectl -n ingress-nginx patch configmap ingress-nginx-controller --patch-file ingress-controller.yaml
#   kubectl apply -f ingress.yaml
# docs/operate/containers.md lists what any other controller has to do.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: hub
  annotations:
    # Confidential reports: one line with an address and a time would give the reporter away. It is off for the
    # whole host, because the controller tells paths apart by case and the hub does not.
    nginx.ingress.kubernetes.io/enable-access-log: "false"
    # The largest body that the hub takes is a video in a chat; it refuses what is too large itself.
    nginx.ingress.kubernetes.io/proxy-body-size: 210m
    # A video is answered once it is converted, which may take 900 s. WebSockets pass without a setting.
    nginx.ingress.kubernetes.io/proxy-read-timeout: "3600"
    nginx.ingress.kubernetes.io/proxy-send-timeout: "3600"
    # What people upload and export is written to no file of the controller's.
    nginx.ingress.kubernetes.io/proxy-request-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-buffering: "off"
    # Another pod is tried if one cannot be reached. A POST that has been sent is never repeated.
    nginx.ingress.kubernetes.io/proxy-connect-timeout: "2"
    nginx.ingress.kubernetes.io/proxy-next-upstream: error timeout
    nginx.ingress.kubernetes.io/proxy-next-upstream-tries: "3"
spec:
  ingressClassName: nginx
  tls:
    - hosts: [hub.example.cn]
      secretName: hub-tls
  rules:
    - host: hub.example.cn
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: hub
                port:
                  name: http
