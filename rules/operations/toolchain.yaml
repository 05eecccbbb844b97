title: A tool that is needed to manage the cluster is missing or does not work
severity: notice
basis: observation
key: [machine, problem]
subjects: []
optional: [node]
tables:
  installer:
    columns: [rank, name, ruby, openssl, zlib, client, server]
    rows:
      - [1, apt-get, ruby ruby-redis, libssl-dev, zlib1g-dev, redis-tools, redis-server]
      - [2, dnf, ruby, openssl-devel, zlib-devel, redis, redis]
      - [3, yum, ruby, openssl-devel, zlib-devel, redis, redis]
      - [4, apk, ruby, openssl-devel, zlib-devel, redis, redis]
      - [5, zypper, ruby, openssl-devel, zlib-devel, redis, redis]
      - [6, pacman, ruby, openssl-devel, zlib-devel, redis, redis]
      - [99, unknown, ruby, openssl-devel, zlib-devel, redis, redis]
sql: |
  WITH installed AS (
    SELECT MIN(t.version_num) AS oldest, MAX(t.version_num) AS newest
    FROM tool AS t WHERE t.name IN ('redis-server', 'valkey-server')
  ),
  place AS (
    SELECT t.machine AS machine, COALESCE(MIN(i.rank), 99) AS rank,
      MAX(IIF(t.name = 'redis-trib.rb', t.path, NULL)) AS trib,
      MAX(IIF(t.name IN ('redis-cli', 'valkey-cli'), t.path, NULL)) AS client,
      MAX(IIF(t.name IN ('redis-cli', 'valkey-cli'), t.version_num, NULL)) AS client_num,
      MAX(IIF(t.name IN ('redis-server', 'valkey-server'), t.path, NULL)) AS server
    FROM tool AS t LEFT JOIN installer AS i ON i.name = t.name
    GROUP BY t.machine
  ),
  -- If no node is running, take the server version from the installed binaries.
  idle AS (
    SELECT p.*, s.oldest, s.newest FROM place AS p CROSS JOIN installed AS s
    WHERE (SELECT MAX(n.version_num) FROM node AS n) IS NULL
  ),
  found(machine, rank, problem, path) AS (
    SELECT p.machine, p.rank, 'no_client', NULL FROM place AS p WHERE p.client IS NULL
    UNION ALL
    SELECT d.machine, d.rank, 'old_client', d.client FROM idle AS d WHERE d.client_num < 50000 AND d.newest >= 50000
    UNION ALL
    SELECT d.machine, d.rank, 'old_manager', d.trib FROM idle AS d WHERE d.trib IS NOT NULL AND d.oldest >= 50000
    UNION ALL
    SELECT d.machine, d.rank, 'no_server', NULL FROM idle AS d WHERE d.server IS NULL AND d.newest IS NULL
  )
  SELECT f.machine AS machine, f.problem AS problem, f.path AS path, NULL AS version,
    i.name AS installer, CASE f.problem WHEN 'no_server' THEN i.server WHEN 'old_manager' THEN NULL ELSE i.client END
      AS packages
  FROM found AS f
  JOIN installer AS i ON i.rank = f.rank
message: "On host \"{machine}\", {problem}"
impact: "Commands that set up or repair the cluster with this tool will fail on this host."
words:
  problem:
    no_client: neither redis-cli nor valkey-cli is in PATH
    no_server: neither redis-server nor valkey-server is in PATH or in the scanned directory
    old_client: redis-cli is older than 5.0 and lacks the --cluster option, which is needed to manage Redis 5.0 or later
    old_manager: "{path} does not support Redis 5.0 or later"
    no_ruby: Ruby is not installed, but redis-trib.rb requires it
    old_ruby: "Ruby {version} is too old for the redis gem, which requires 2.2.2 or later"
    no_openssl: "Ruby was built without OpenSSL, so gems cannot be downloaded (\"Unable to require openssl\")"
    no_zlib: Ruby was built without zlib, so gems cannot be unpacked
    no_gem: "the redis gem is not installed, so redis-trib.rb fails with \"cannot load such file -- redis\""
    new_gem: "the redis gem {version} is too new for redis-trib.rb, whose reshard and fix commands will fail partway
      through"
    no_cluster_option: the --cluster option, which replaces redis-trib.rb, requires version 5.0 or later
    no_user_option: authenticating as an ACL user (--user) requires version 6.0 or later
explain: |
  Servers before 5.0 are managed by redis-trib.rb, a Ruby script included in the Redis source. The script requires Ruby
  2.2.2 or later and the redis gem, and Ruby needs OpenSSL and zlib to fetch a gem. The redis gem 4.0 removed a call
  that redis-trib uses. With that gem, create works, but reshard and fix abort and leave a slot partially migrated.
  Since 5.0, redis-cli --cluster does the same without Ruby. A newer redis-cli or valkey-cli works with older servers.
  An older client works with newer servers only for the commands that it supports. rcdoctor checks the versions of the
  binaries in PATH, and never runs a binary from a scanned directory.
evidence: [{ source: "{machine}", text: "{problem}" }]
falsepositives:
  - "The cluster is managed from another host, or by a Kubernetes operator."
  - "Another, newer tool is first in the operator's PATH."
references: ["redis/redis#4288", "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"]
fix:
  - advice:
      - text: "As root on host \"{machine}\", install or upgrade these packages: {packages}."
      - if: installer = apt-get
        shell: apt-get install -y {packages:words}
        where: local
      - if: installer = dnf
        shell: dnf install -y {packages:words}
        where: local
      - if: installer = yum
        shell: yum install -y {packages:words}
        where: local
      - if: installer = apk
        shell: apk add {packages:words}
        where: local
      - if: installer = zypper
        shell: zypper install -y {packages:words}
        where: local
      - if: installer = pacman
        shell: pacman -S {packages:words}
        where: local
      - text: Rebuild the OpenSSL extension. If that fails, rebuild Ruby.
        if: problem = no_openssl
        shell: gem pristine openssl
        where: local
      - text: Rebuild the zlib extension. If that fails, rebuild Ruby.
        if: problem = no_zlib
        shell: gem pristine zlib
        where: local
      - text: On host "{machine}", install the version of the redis gem that redis-trib.rb supports.
        if: problem = no_gem new_gem
        shell: gem install redis -v 3.3.5
        where: local
      - text: Remove the newer gem, unless another application needs it.
        if: problem = new_gem
        shell: gem uninstall redis -v {version}
        optional: true
        where: local
      - text: Instead of redis-trib.rb, use the cluster manager that is built into the command line client since Redis
          5.0.
        if: problem = old_manager
cases:
  too_old:
    title: An installed command-line tool is too old for this cluster
    basis: observation
    sql: |
      WITH newest AS (SELECT MAX(n.version_num) AS number FROM node AS n WHERE n.flavour = 'redis'),
      cli AS (SELECT * FROM tool AS t WHERE t.name = 'redis-cli'),
      found AS (
        SELECT t.*, 'no_cluster_option' AS problem FROM cli AS t CROSS JOIN newest AS w
        WHERE t.version_num < 50000 AND w.number >= 50000
        UNION ALL
        SELECT t.*, 'no_user_option' FROM cli AS t
        WHERE t.version_num < 60000 AND EXISTS (SELECT 1 FROM node AS n WHERE n.user <> 'default')
      )
      SELECT f.machine AS machine, f.name AS tool, f.path AS path, COALESCE(f.version, 'unknown') AS version,
        f.problem AS problem
      FROM found AS f
    message: "{tool} on host \"{machine}\" is too old for this cluster: {problem}"
    impact: "Commands that rcdoctor or the Redis documentation suggests may fail on this host."
    evidence: [{ source: "{machine} {path}", text: "version {version}" }]
    fix:
      - advice:
          - text: >-
              Install a current command line client on host "{machine}". On Debian and Ubuntu, the package is
              redis-tools or valkey-tools.
  ruby:
    basis: observation
    optional: [node]
    sql: |
      WITH server AS (
        SELECT COALESCE(
          (SELECT MIN(n.version_num) FROM node AS n),
          (SELECT MIN(t.version_num) FROM tool AS t WHERE t.name IN ('redis-server', 'valkey-server'))
        ) AS oldest
      ),
      place AS (
        SELECT t.machine AS machine, COALESCE(MIN(i.rank), 99) AS rank,
          MAX(IIF(t.name = 'ruby', t.path, NULL)) AS ruby
        FROM tool AS t CROSS JOIN server AS s LEFT JOIN installer AS i ON i.name = t.name
        GROUP BY t.machine
        -- Check Ruby only where redis-trib.rb is needed. Since Redis 5.0, redis-cli --cluster replaces redis-trib.rb.
        HAVING COALESCE(s.oldest < 50000, MAX(t.name = 'redis-trib.rb' AND t.path IS NOT NULL))
      ),
      found(machine, rank, path, version, problem) AS (
        SELECT p.machine, p.rank, NULL, NULL, 'no_ruby' FROM place AS p WHERE p.ruby IS NULL
        UNION ALL
        SELECT p.machine, p.rank, t.path, t.version, CASE
          WHEN t.name = 'ruby' AND t.version_num < 20202 THEN 'old_ruby'
          WHEN t.name = 'ruby openssl' AND t.works = 0 THEN 'no_openssl'
          WHEN t.name = 'ruby zlib' AND t.works = 0 THEN 'no_zlib'
          WHEN t.name = 'gem redis' AND t.works = 0 THEN 'no_gem'
          WHEN t.name = 'gem redis' AND t.version_num >= 40000 THEN 'new_gem' END
        FROM place AS p JOIN tool AS t ON t.machine = p.machine
        WHERE p.ruby IS NOT NULL
      )
      SELECT f.machine AS machine, f.problem AS problem, f.path AS path, f.version AS version, CASE f.problem
        WHEN 'no_ruby' THEN i.ruby WHEN 'old_ruby' THEN 'ruby'
        WHEN 'no_openssl' THEN i.openssl WHEN 'no_zlib' THEN i.zlib END AS packages, i.name AS installer
      FROM found AS f
      JOIN installer AS i ON i.rank = f.rank
      WHERE f.problem IS NOT NULL
