# A master, two replicas and three Sentinels that know each other by the names of their services.
x-server: &server
  image: localhost/redis:local
  user: redis
  entrypoint: [redis-server, --appendonly, "yes", --requirepass, example-password-0123456789, --masterauth, example-password-0123456789]
x-sentinel: &sentinel
  image: localhost/redis:local
  user: redis
  depends_on: [redis-1]
  command:
    - sh
    - -c
    - |
      printf 'sentinel %s\n' 'resolve-hostnames yes' 'monitor shop redis-1 6379 2' "auth-pass shop $$PASSWORD" >/data/sentinel.conf
      exec redis-server /data/sentinel.conf --sentinel
  environment: { PASSWORD: example-password-0123456789 }
services:
  redis-1: { <<: *server, volumes: [/data] }
  redis-2: { <<: *server, volumes: [/data], command: --replicaof redis-1 6379 }
  redis-3: { <<: *server, volumes: [/data], command: --replicaof redis-1 6379 }
  redis-4: *sentinel
  redis-5: *sentinel
  redis-6: *sentinel
